import { mkdirSync, symlinkSync } from 'node:fs';

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { Browser, callHook, waitForRedraw } from './browser.ts';
import { getFixturePath, readText, Reports } from './reports.ts';

const browser = new Browser();
const reports = new Reports();
afterAll(async () => {
  await browser.close();
  reports.close();
});

const listControls = (page: Page): Promise<string[]> =>
  page.locator('button:visible, input:visible, select:visible').allTextContents();

describe('the first screen of a stale read', () => {
  let file: string;
  beforeAll(async () => {
    reports.workshop.write(
      'reads.yaml',
      'protocol: raft\nconfig: { reads: anyLocal }\nduration: 2s\nworkload: default\nfaults: default\n',
    );
    file = await reports.write('reads', ['reads.yaml', '--seed', '10']);
  });
  const open = (options = {}) => browser.open(file, { firstScreen: true, height: 720, ...options });

  it.each([1280, 390])(
    'has the verdict, the wrong read and the command at %i px',
    async (width) => {
      const { page, errors } = await open({ width });
      const parts = [
        page.getByTestId('headline'),
        page.locator('#deciding > .context-step', { hasText: /read.*as follower/ }),
        page.getByTestId('reproduce'),
      ];
      for (const part of parts) {
        const { y, height } = (await part.boundingBox())!;
        expect(y + height).toBeLessThanOrEqual(720);
      }
      // There is no correct code to compare with.
      expect(await page.locator('.deciding-step').count()).toBe(0);
      expect(await page.locator('#deciding [data-role=follower]').count()).toBeGreaterThan(0);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      expect((await listControls(page)).length).toBeLessThanOrEqual(3);
      expect(await page.locator('#page').innerText()).not.toMatch(/\bcause/i);
      expect(errors).toEqual([]);
    },
  );

  it('gives a command that reproduces the failure', async () => {
    const command = await (await open()).page.getByTestId('reproduce').textContent();
    expect((await reports.cli(command!.split(' ').slice(2))).code).toBe(1);
  });

  it('stays after a reload, until the reader asks for more', async () => {
    const { page } = await open();
    const reload = async (hash: RegExp): Promise<boolean> => {
      await page.waitForURL(hash);
      await page.reload();
      await page.getByTestId('badge').waitFor();
      return page.locator('#space-time').isVisible();
    };
    expect(await reload(/v=summary/)).toBe(false);
    await page.locator('#expand').click();
    await waitForRedraw(page);
    expect((await listControls(page)).length).toBeGreaterThan(20);
    expect(await reload(/v=events/)).toBe(true);
  });

  it('gives way to a link to an event, and to a key that moves the cursor', async () => {
    expect(await (await open({ hash: '#e=20' })).page.locator('#space-time').isVisible()).toBe(
      true,
    );
    const { page } = await open();
    await page.keyboard.press('ArrowLeft');
    expect(await page.locator('#space-time').isVisible()).toBe(true);
  });
});

describe("the first screen of an adapter's lost write", () => {
  let file: string;
  beforeAll(async () => {
    const chapter = readText('docs/tutorial/1-lost-write.md');
    for (const [, code, name] of chapter.matchAll(/```ts\n(\/\/ (\S+)\n[^]*?)```/g))
      reports.workshop.write(name!, code!);
    reports.workshop.write('package.json', '{ "type": "module" }');
    mkdirSync(reports.workshop.path('node_modules'));
    symlinkSync(process.cwd(), reports.workshop.path('node_modules/splitbrain'), 'junction');
    file = await reports.write('store', ['splitbrain.sim.ts', '--seed', '1']);
  });

  it('draws the write of the headline, and a click selects it', async () => {
    const { page } = await browser.open(file, { firstScreen: true });
    const headline = (await page.getByTestId('headline').textContent())!;
    const [, key, value] = /write (\w+) := (\d+)/.exec(headline)!;
    const write = page.locator('#deciding .op-bar', { hasText: 'write' });
    expect(await write.getAttribute('title')).toMatch(new RegExp(`write ${key} = ${value}$`));
    const index = Number(await write.getAttribute('data-operation'));
    await write.click();
    await waitForRedraw(page);
    expect(await callHook(page, 'state().operation')).toBe(index);
    expect(await page.getByTestId('inspected').textContent()).toContain(`write ${key} ${value}`);
  });

  it('has a filter that finds the fields which a row leaves out', async () => {
    const { page } = await browser.open(file);
    for (const value of ['26', 'value=26']) {
      await page.locator('#filter').fill(`kind:send ClientRequest write ${value}`);
      await waitForRedraw(page);
      expect(await page.locator('table.events tbody').innerText()).toContain('ClientRequest');
    }
  });
});

it('shows the text of a run that has no picture', async () => {
  const file = await reports.write('inconclusive', [getFixturePath('inconclusive')]);
  const { page } = await browser.open(file, { firstScreen: true });
  expect(await page.getByTestId('cli-text').isVisible()).toBe(true);
});

it('opens Figure 8 on the step in which the planted bug acts', async () => {
  const file = await reports.write('figure8', ['figure8-bug']);
  const { page } = await browser.open(file, { firstScreen: true, width: 1100, height: 760 });
  expect(await page.locator('#deciding > .deciding-step').textContent()).toMatch(/commits index 2/);
  if (process.env['UPDATE_SCREENSHOTS'] !== undefined)
    await page.screenshot({ path: 'docs/guides/report.png' });
  await page.locator('#expand').click();
  await waitForRedraw(page);
  expect(await page.locator('#opening .deciding-step').count()).toBe(1);
});
