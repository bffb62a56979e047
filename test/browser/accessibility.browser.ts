import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { callHook, Browser, waitForRedraw } from './browser.ts';
import { Reports } from './reports.ts';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

const browser = new Browser();
const reports = new Reports();
let file = '';
beforeAll(async () => {
  file = await reports.write('showcase', ['showcase']);
});
afterAll(async () => {
  await browser.close();
  reports.close();
});

interface AxeResult {
  readonly violations: readonly {
    readonly id: string;
    readonly impact: string;
    readonly nodes: readonly { readonly html: string; readonly failureSummary: string }[];
  }[];
}

/** The kinds of report. Each has different tabs. */
const KINDS: readonly (readonly [string, () => readonly string[] | Promise<string[]>])[] = [
  ['a run', () => ['showcase']],
  ['a campaign', async () => [writeFixture('fuzz.json', await campaign())]],
  ['a history', () => [writeFixture('stale.jsonl', STALE_HISTORY)]],
];

function writeFixture(name: string, text: string): string {
  return reports.workshop.path(reports.workshop.write(name, text));
}

async function campaign(): Promise<string> {
  const { code, stdout, stderr } = await reports.cli([
    'fuzz',
    'leader-read-local',
    '--set',
    'properties.linearizable=holds',
    '--seeds',
    '1',
    '--workers',
    '0',
    '--no-shrink',
    '--json',
  ]);
  expect(code, stderr).toBe(1);
  return stdout;
}

const toJsonLines = (...events: readonly object[]): string =>
  events.map((event, index) => JSON.stringify({ ...event, time: index })).join('\n');

const STALE_HISTORY = toJsonLines(
  { process: 0, type: 'invoke', f: 'write', value: 1 },
  { process: 0, type: 'ok', f: 'write', value: 1 },
  { process: 1, type: 'invoke', f: 'read', value: null },
  { process: 1, type: 'ok', f: 'read', value: 0 },
);

/** Returns the axe violations in every tab of the page. */
async function findAxeViolations(page: Page, options = {}): Promise<string[]> {
  const found: string[] = [];
  await page.evaluate(AXE);
  const tabs = await page.getByRole('tab').all();
  // The first page of a campaign has no tabs.
  for (const tab of tabs.length > 0 ? tabs : [page.locator('#panel-campaign h1')]) {
    await tab.click();
    await waitForRedraw(page);
    const { violations } = await page.evaluate<AxeResult>(
      `axe.run(document, ${JSON.stringify({ resultTypes: ['violations'], ...options })})`,
    );
    for (const { id, impact, nodes } of violations)
      found.push(
        `${(await tab.getAttribute('id'))!}: ${impact}: ${id}: ${nodes[0]!.html.slice(0, 120)} ${nodes[0]!.failureSummary}`,
      );
  }
  return found;
}

describe('accessibility', () => {
  it.each(KINDS)('axe finds no violations in any tab of %s', async (kind, args) => {
    const report = await reports.write(kind.replaceAll(' ', '-'), await args());
    // The kinds share their colours, so the first one covers most of the dark theme.
    for (const dark of kind === KINDS[0]![0] ? [false, true] : [false]) {
      const { page } = await browser.open(report, { dark });
      expect([
        dark,
        await findAxeViolations(page, dark ? { runOnly: ['color-contrast'] } : {}),
      ]).toEqual([dark, []]);
    }
  });

  it('the keyboard can navigate from the violation to its cause', async () => {
    const { page } = await browser.open(file, { hash: '#e=1' });
    await page.keyboard.press('n');
    const rows: number[] = [];
    for (let step = 0; step < 4; step += 1) {
      await page.keyboard.press('c');
      await waitForRedraw(page);
      rows.push((await callHook<{ cursor: number }>(page, 'state()')).cursor);
    }
    expect(rows).toEqual([...rows].sort((a, b) => b - a));
    expect(await page.locator('#live').textContent()).toMatch(/^event \d+ of 885, /);
    await page.keyboard.press('?');
    expect(await page.locator('dialog#help').isVisible()).toBe(true);
    await page.keyboard.press('Escape');
    expect(await page.locator('dialog#help').isVisible()).toBe(false);
  });

  it('the events table lists everything that the canvas shows', async () => {
    const { page } = await browser.open(file);
    const table = page.locator('table.events');
    const { rows } = await callHook<{ rows: number }>(page, 'facts()');
    expect(await table.getAttribute('aria-rowcount')).toBe(String(rows + 1));
    expect(await table.locator('tbody tr').count()).toBeLessThan(80);
    const current = table.locator('tr[aria-current="true"]');
    expect(await current.textContent()).toContain('c2 completes: read x ok -> 1');
  });

  it('autoplay works, except when reduced motion is preferred', async () => {
    for (const reducedMotion of [false, true]) {
      const { page } = await browser.open(file, { hash: '#e=1', reducedMotion, clock: true });
      const before = await callHook<{ cursor: number }>(page, 'state()');
      await page.locator('#play').click();
      await page.clock.runFor(2_000);
      const after = await callHook<{ cursor: number }>(page, 'state()');
      expect(after.cursor !== before.cursor).toBe(!reducedMotion);
    }
  });

  it('the page does not overflow at 200 % zoom', async () => {
    const { page } = await browser.open(file, { width: 640, height: 400 });
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(overflow).toBeLessThanOrEqual(0);
  });
});
