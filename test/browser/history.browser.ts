import { afterAll, expect, it } from 'vitest';

import { Browser } from './browser.ts';
import { exportPlayground, Reader } from './playground.ts';
import { Reports } from './reports.ts';

const browser = new Browser();
const reports = new Reports();
afterAll(async () => {
  await browser.close();
  reports.close();
});

it("draws the cycle of a level, and checks the reader's order with that level's rule", async () => {
  const reader = await Reader.open(browser, await exportPlayground(reports), {
    hash: '#run=causal-not-sequential&at=511000',
  });
  const { page } = reader;
  await reader.press('History');
  expect(await page.locator('.history-ladder strong').allInnerTexts()).toEqual([
    '✗ violated',
    '✗ violated',
    '✓ holds',
  ]);
  await reader.press(/^Sequential/);
  expect(await page.locator('.flow-arrow.is-cycle').count()).toBe(4);
  await reader.press('Try your own order');
  for (const index of [1, 3, 0]) await page.locator(`.op-bar[data-operation="${index}"]`).click();
  expect(await reader.read('order-verdict')).toMatch(/^Valid so far/);
  await page.locator('.op-bar[data-operation="2"]').press('Enter');
  expect(await reader.read('order-verdict')).toMatch(/^✗ Number 4/);
  await reader.press(/^Linearizable/);
  expect(await reader.read('order-verdict')).toMatch(/^✗ Number 2/);
  await reader.press(/^Causal/);
  expect(await reader.read('order-verdict')).toMatch(/^✓/);
  expect(reader.errors).toEqual([]);
});

it("opens the report's editor on the violated level, with all keys", async () => {
  const { page } = await browser.open(await reports.write('levels', ['causal-not-sequential']), {
    hash: '#v=operations',
  });
  for (const index of [1, 3, 0]) await page.locator(`.chip[data-operation="${index}"]`).click();
  expect(await page.getByTestId('own-verdict').textContent()).toMatch(/^Valid so far/);
});
