// The main paths in the stock Firefox, which Playwright cannot drive. Puppeteer uses WebDriver BiDi.
import { existsSync, mkdirSync, statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { launch, type Browser, type Page } from 'puppeteer-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';

import { skipUnless } from '../support/skip.ts';
import { exportPlayground } from './playground.ts';
import { Reports } from './reports.ts';

const FIREFOX = process.env['FIREFOX'] ?? '/usr/bin/firefox-esr';
const WAIT = { timeout: 100_000 };

const reports = new Reports();
const downloads = reports.workshop.path('downloads');
let browser: Browser;
let page: Page;
let errors: string[];
let playground: string;

afterAll(() => reports.close());

const redraw = (): Promise<unknown> =>
  page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');

/** Waits until the page has started, and the playground has finished its run. */
async function settle(): Promise<void> {
  await redraw();
  await page.waitForFunction(
    () => document.querySelector('#loading, #desk[aria-busy=true]') === null,
  );
  await redraw();
}

async function open(file: string, hash = ''): Promise<void> {
  await page.goto(pathToFileURL(file).href + hash);
  await settle();
}

async function press(text: string): Promise<void> {
  await page.locator(`::-p-xpath(//button[normalize-space()="${text}"])`).click();
  await settle();
}

const read = (testId: string): Promise<string> =>
  page.$eval(`[data-testid=${testId}]`, (element: HTMLElement) => element.innerText);
const readHash = (): Promise<string> =>
  page.$eval('[data-testid=verdicts]', (element: HTMLElement) => element.dataset['hash']!);

/** Pastes as a user does, because Firefox asks before it lets a script read the clipboard. */
async function paste(): Promise<string> {
  await page.evaluate('document.body.appendChild(document.createElement("textarea")).focus()');
  await page.keyboard.down('Control');
  await page.keyboard.press('v');
  await page.keyboard.up('Control');
  return page.$eval('body > textarea', ({ value }) => value);
}

async function finishRaftStarter(): Promise<void> {
  await open(playground);
  await page.locator('#guide .starters a').click();
  await settle();
  for (const name of ['Next', 'Do it', 'Next', 'Do it', 'Next', 'Do it', 'Next']) await press(name);
}

describe('Firefox', skipUnless(existsSync(FIREFOX), 'install firefox-esr, or set FIREFOX'), () => {
  beforeAll(async () => {
    playground = await exportPlayground(reports);
    mkdirSync(downloads);
    browser = await launch({
      browser: 'firefox',
      executablePath: FIREFOX,
      defaultViewport: { width: 1440, height: 900 },
      ...WAIT,
      extraPrefsFirefox: {
        'browser.download.dir': downloads,
        'browser.download.folderList': 2,
        'browser.download.alwaysOpenPanel': false,
        'ui.prefersReducedMotion': 1,
      },
    });
  });
  beforeEach(async () => {
    page = await browser.newPage();
    page.setDefaultTimeout(WAIT.timeout);
    errors = [];
    page.on('pageerror', (error) => errors.push(String(error)));
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  });
  afterEach(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  afterAll(() => browser?.close());

  it('saves a run of an exported playground, which the command line repeats', async () => {
    await finishRaftStarter();
    expect(await read('caption')).toContain('Goal reached');
    await press('Save file');
    const file = `${downloads}/playground-raft-edited.yaml`;
    await expect.poll(() => statSync(file).size, WAIT).toBeGreaterThan(0);
    const { stdout } = await reports.cli(['replay', file, '--json']);
    expect(JSON.parse(stdout).runs[0].hash).toBe(await readHash());
  });

  it('copies a link that opens the same run', async () => {
    await finishRaftStarter();
    const hash = await readHash();
    await press('Copy link');
    const link = await paste();
    await page.goto('about:blank');
    await page.goto(link);
    await settle();
    expect([await readHash(), await read('verdicts')]).toEqual([
      hash,
      expect.stringContaining('violated'),
    ]);
  });

  it('draws every picture of the main lessons, up to their conclusions', async () => {
    await open(playground);
    const links = await page.$$eval('#guide .main a', (all) => all.map(({ hash }) => hash));
    expect(links).toHaveLength(8);
    for (const link of links) {
      await page.evaluate((hash) => (location.hash = hash), `${link}&step=99`);
      await settle();
      expect(await read('caption'), link).toContain('What the run showed');
      for (const tab of await page.$$('#heading .views button')) {
        await tab.click();
        await redraw();
        expect(await read('picture'), link).not.toBe('');
      }
    }
  });

  it('ends the arrows of a presentation at their node', async () => {
    await open(playground, '#run=2pc-happy-cost&step=4');
    await press('Messages');
    await press('Present');
    const measure = (selector: string): Promise<DOMRect> =>
      page.$eval(selector, (element) => element.getBoundingClientRect().toJSON());
    const [card, wire] = [await measure('[data-node=n1]'), await measure('.wire')];
    expect(Math.abs(wire.left - card.right)).toBeLessThan(8);
  });

  it('finds a failure in Chinese', async () => {
    await open(playground, '#run=playground-raft&lang=zh');
    await press('寻找反例');
    expect(await read('verdicts')).toContain('搜索发现的反例');
  });

  it("shows a failure's report, and opens its run in the playground", async () => {
    const args = ['default-faults', '--seed', '27', '--set', 'config.reads=leaderLocal'];
    await open(await reports.write('failed', args));
    expect(await read('headline')).toMatch(/stale read/i);
    const command = await read('reproduce');
    await page.evaluate(() => (location.hash = 'v=events'));
    await page.locator('#open-playground').click();
    await page.waitForSelector('[data-testid=verdicts]');
    expect(command).toContain((await readHash()).slice(0, 8));
  });

  it('reruns a live report without its fault', async () => {
    await open(await reports.write('live', ['showcase', '--live']), '#v=events');
    await page.locator('input[data-fault=cut]').click();
    await page.locator('#live-run').click();
    await page.waitForSelector('.badge.holds');
    expect(await read('headline')).toContain('Without cut');
  });
});
