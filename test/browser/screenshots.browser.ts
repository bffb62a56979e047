import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import type { Page } from 'playwright-core';
import { afterAll, describe, expect, it } from 'vitest';

import { Browser, type PageOptions } from './browser.ts';
import { compareScreenshots } from './compare-screenshots.ts';
import { getFixturePath, Reports } from './reports.ts';

/** The reference screenshots. `UPDATE_SCREENSHOTS=1 npm run test:long screenshots` regenerates them. */
const SCREENSHOTS = fileURLToPath(new URL('screenshots/', import.meta.url));

/** Tall enough for the opening picture and the timeline below it. */
const HEIGHT_PX = 1300;

const browser = new Browser();
const reports = new Reports();
afterAll(async () => {
  await browser.close();
  reports.close();
});

const CASES: readonly (readonly [name: string, words: readonly string[], options?: PageOptions])[] =
  [
    ['seven-nodes', [getFixturePath('seven-nodes')]],
    ['showcase-dark', ['showcase'], { dark: true }],
    ['lock', ['redlock/kleppmann-gc-pause']],
    ['two-phase-commit', ['2pc-coordinator-crash-in-window']],
    ['empty', [getFixturePath('empty')]],
    ['inconclusive', [getFixturePath('inconclusive')]],
  ];

describe('the page matches its reference screenshot:', () => {
  for (const [name, args, options = {}] of CASES)
    it(name, async () => {
      const { page, errors } = await browser.open(await reports.write(name, args), {
        height: HEIGHT_PX,
        ...options,
      });
      expect(errors).toEqual([]);
      await check(name, await takeScreenshot(page));
    });

  it('changed', async () => {
    await reports.cli(['run', 'vote-once']);
    const folder = readFileSync(reports.workshop.path('.splitbrain/runs/last'), 'utf8').trim();
    const json = JSON.parse(
      readFileSync(reports.workshop.path(folder, 'run.json'), 'utf8'),
    ) as Record<string, unknown>;
    reports.workshop.write(
      `${folder}/run.json`,
      JSON.stringify({ ...json, hash: '0123456789abcdef' }),
    );
    const { page } = await browser.open(await reports.write('changed', ['last'], 3));
    await check('changed', await takeScreenshot(page));
  });
});

/**
 * Takes a screenshot with directories removed from all paths, because they differ between machines.
 */
async function takeScreenshot(page: Page): Promise<Buffer> {
  await page.evaluate(() => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let text = texts.nextNode(); text !== null; text = texts.nextNode())
      text.nodeValue = (text.nodeValue ?? '').replace(/(^|\s)\/\S*\//g, '$1');
  });
  return page.screenshot();
}

async function check(name: string, actual: Buffer): Promise<void> {
  const file = join(SCREENSHOTS, `${name}.png`);
  if (process.env['UPDATE_SCREENSHOTS'] !== undefined || !existsSync(file)) {
    mkdirSync(SCREENSHOTS, { recursive: true });
    writeFileSync(file, actual);
    if (process.env['UPDATE_SCREENSHOTS'] === undefined)
      throw new Error(`${file} was missing and has been created: review it and commit it`);
    return;
  }
  const { page } = await browser.openBlank('about:blank');
  const { mean, farShare } = await compareScreenshots(page, readFileSync(file), actual);
  // The tolerance allows for fonts that differ between machines.
  expect(mean, 'mean difference of brightness, 0..255').toBeLessThan(9);
  expect(farShare, 'fraction of changed cells').toBeLessThan(0.05);
}
