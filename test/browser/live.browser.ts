import { statSync } from 'node:fs';

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { callHook, Browser, type OpenPage } from './browser.ts';
import { getFixturePath, Reports, readText } from './reports.ts';

const SEEDS = 20;
const browser = new Browser();
const reports = new Reports();
let live: OpenPage;
beforeAll(async () => {
  live = await browser.open(await reports.write('live', [getFixturePath('three-nodes'), '--live']));
});
afterAll(async () => {
  await browser.close();
  reports.close();
});

describe('a live report', () => {
  it('opens without network requests or console errors', () => {
    expect(live.errors).toEqual([]);
    // The worker is loaded from memory.
    expect(live.requests.filter((url) => !url.startsWith('blob:'))).toEqual([]);
  });

  it(`computes the same trace hashes as Node.js for ${SEEDS} seeds`, async () => {
    const scenario = compileScenario(
      readText(getFixturePath('three-nodes')),
      'three-nodes.yaml',
      PROTOCOLS,
    );
    const seeds = Array.from({ length: SEEDS }, (_, index) => `seed-${index}`);
    const inPage = await live.page.evaluate<string[]>(
      `window.__live.hashSeeds(${JSON.stringify(seeds)})`,
    );
    expect(inPage).toEqual(seeds.map((seed) => runScenario(scenario, { seed }).hash));
    expect(new Set(inPage).size).toBe(SEEDS);
  });

  it('reruns with another seed, and with a fault disabled', async () => {
    const { page } = live;
    const before = await callHook<{ hash: string }>(page, 'facts()');
    await page.getByLabel('Seed').fill('77');
    await page.getByLabel('Seed').press('Enter');
    await page.waitForFunction(
      (hash) =>
        (window as unknown as { __r: { facts(): { hash: string } } }).__r.facts().hash !== hash,
      before.hash,
    );
    const other = await callHook<{ hash: string; faults: unknown[] }>(page, 'facts()');
    expect(await page.getByTestId('live-status').textContent()).toContain(other.hash);
    await page.locator('input[data-fault="crash"]').uncheck();
    await page.locator('#live-run').click();
    await page.waitForFunction(
      (hash) =>
        (window as unknown as { __r: { facts(): { hash: string } } }).__r.facts().hash !== hash,
      other.hash,
    );
    const without = await callHook<{ hash: string; faults: unknown[] }>(page, 'facts()');
    expect([other.faults.length, without.faults.length]).toEqual([1, 0]);
    expect(await page.getByTestId('cli-text').textContent()).toContain(without.hash.slice(0, 8));
  });

  it('passes once the cause of an expected failure is switched off', async () => {
    const { page } = await browser.open(await reports.write('showcase', ['showcase', '--live']));
    await page.locator('input[data-fault="cut"]').uncheck();
    await page.locator('#live-run').click();
    await page.locator('.badge.holds').waitFor();
    expect(await page.getByTestId('headline').textContent()).toContain('Without cut');
    expect(await page.locator('#claim').isVisible()).toBe(false);
  });

  it('embeds the playground, all protocols and the scenario in less than 1.7 MB', () => {
    expect(statSync(reports.workshop.path('live.html')).size).toBeLessThan(1_700_000);
  });
});

it('opens a failing seed in the playground from its report, with the same hash', async () => {
  const args = ['default-faults', '--seed', '27', '--set', 'config.reads=leaderLocal'];
  const { page, errors } = await browser.open(await reports.write('failed', args));
  const { hash } = await callHook<{ hash: string }>(page, 'facts()');
  expect(await page.locator('#head').textContent()).toContain('reads=leaderLocal');
  expect(await page.locator('.opening-panels [data-kind=violation]').count()).toBe(1);
  expect(await page.locator('#claim').isVisible()).toBe(false);
  await page.locator('#open-playground').click();
  await page.locator('#desk').waitFor();
  expect(await page.evaluate('__playground.scenario.run.model.data.head.hash')).toBe(hash);
  expect(errors).toEqual([]);
});
