import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

import type { Page } from 'playwright-core';
import { afterAll, describe, expect, it } from 'vitest';

import { cliIn, withoutThreads } from '../e2e/cli.ts';
import { Browser, callHook, waitForRedraw } from './browser.ts';
import { findLabelProblems } from './picture-labels.ts';
import { Reports } from './reports.ts';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const SCREEN = { width: 1440, height: 900 };

const browser = new Browser();
const reports = new Reports();
afterAll(async () => {
  await browser.close();
  reports.close();
});

/** Opens a report, and checks that its first frame fits the first screen and a narrow window. */
async function openPicture(scenario: string, ...flags: readonly string[]): Promise<Page> {
  const file = await reports.write(scenario, [scenario, ...flags]);
  const { page, errors } = await browser.open(file, SCREEN);
  for (const width of [420, SCREEN.width]) {
    await page.setViewportSize({ ...SCREEN, width });
    await waitForRedraw(page);
    await waitForRedraw(page);
    expect([width, await findLabelProblems(page)]).toEqual([width, []]);
  }
  const { y, height } = (await page
    .locator('.opening-frame, .opening-panels > li')
    .first()
    .boundingBox())!;
  expect(y).toBeLessThan(200);
  expect(y + height).toBeLessThan(SCREEN.height);
  expect(errors).toEqual([]);
  return page;
}

async function findAxeViolations(page: Page): Promise<string[]> {
  await page.evaluate(AXE);
  return page.evaluate(
    'axe.run("#summary", { resultTypes: ["violations"] }).then(({ violations }) => violations.map(({ id, nodes }) => `${id} ${nodes[0].html}`))',
  );
}

async function expectAccessible(page: Page): Promise<void> {
  expect(await findAxeViolations(page)).toEqual([]);
  await page.keyboard.press('t');
  expect(await findAxeViolations(page)).toEqual([]);
}

const getSelectedUs = async (page: Page): Promise<number> =>
  page.evaluate('window.__r.timeOf(window.__r.state().cursor)');

describe('the log picture', () => {
  it('follows the lost entry of Figure 8, and selects the event of a panel', async () => {
    const page = await openPicture('figure8-bug');
    const violation = page.locator('.opening-panels > li:has([data-kind=violation])');
    expect(await violation.locator('[data-node=s5][data-role=leader] .log-lost').count()).toBe(1);
    expect(await violation.locator('[data-role=down]').getAttribute('data-node')).toBe('s1');
    expect(await violation.locator('.log-subject + text').textContent()).toBe('2');
    expect(await page.getByTestId('cause').textContent()).toMatch(/needs \d+ faults together/);
    expect(await page.locator('#inspector .fault-line').count()).toBe(1);
    await expectAccessible(page);

    const commit = page.locator('.opening-step', { hasText: 'commits index 2' }).first();
    await commit.press('Enter');
    const seconds = ((await getSelectedUs(page)) / 1_000_000).toFixed(3);
    expect(await commit.textContent()).toContain(`${seconds} s`);
  });
});

describe('the lock picture', () => {
  it('shows the pause, both holders and the lost write, and selects a write', async () => {
    const page = await openPicture('kleppmann-gc-pause');
    const frame = page.locator('.opening-frame');
    expect(await frame.locator('[data-role=holder]').count()).toBe(2);
    expect(await frame.textContent()).toContain('c1 · paused');
    expect(await page.locator('#key-metrics').textContent()).toContain('overrun-max');
    await expectAccessible(page);

    await page.locator('.opening-step', { hasText: "c2's update is lost" }).click();
    await waitForRedraw(page);
    expect(await frame.textContent()).toContain("c2's update is lost");
    expect(await getSelectedUs(page)).toBeGreaterThan(15_000_000);
  });
});

describe('the picture of a transaction', () => {
  it.for<[string, RegExp]>([
    ['2pc-coordinator-crash-in-window', /cut power.*restarts.*resolved abort.*decided commit/s],
    [
      'tcc-seed-cancel-only-succeeded',
      /frozen: x -30.*Try.*TryReply.*dropped by the fault.*Cancel/s,
    ],
  ])('shows the messages, faults and balances of %s', async ([scenario, content]) => {
    const page = await openPicture(scenario);
    expect(await page.locator('.opening-frame').textContent()).toMatch(content);
  });

  it('opens a failure of a campaign on its shrunk run, without the claim', async () => {
    const args = 'fuzz tcc-defaults --set bug=empty-rollback-refused --seeds 1 --json'.split(' ');
    const { stdout, stderr, code } = await cliIn(reports.workshop.folder, args, {
      run: withoutThreads,
    });
    expect(code, stderr).toBe(1);
    const { shrunk, buckets } = JSON.parse(stdout);
    const [{ hash, file }] = shrunk;
    const { page } = await browser.open(
      await reports.write('shrunk', [reports.workshop.write('fuzz.json', stdout)]),
    );
    expect(await page.locator('.bucket').innerText()).toContain(file);
    await page.getByRole('button', { name: 'Show this failure' }).click();
    expect(await callHook(page, 'facts().hash')).toBe(hash);
    await expect
      .poll(() => page.getByTestId('opening').textContent())
      .toContain('CancelReply refused');
    expect(await page.locator('#claim').isVisible()).toBe(false);
    const [command] = /npx splitbrain replay.*/.exec(
      (await page.getByTestId('cli-text').textContent())!,
    )!;
    expect(command).toBe(buckets[0].reproduce);
    expect((await reports.cli(command.split(' ').slice(2))).stdout).toContain(file);
    await page.getByRole('tab', { name: 'Schedule' }).click();
    await page.getByText('Shrunk scenario YAML').waitFor();
  });
});
