import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';

import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';

import { Browser, callHook, type PageOptions } from './browser.ts';
import { exportPlayground, Reader } from './playground.ts';
import { Reports } from './reports.ts';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const MARKUP = '<img src=x onerror=alert(1)>';

const browser = new Browser();
const reports = new Reports();
let file: string;
let reader: Reader;
beforeAll(async () => {
  reports.workshop.shell('mkdir scenarios');
  reports.workshop.write(
    'scenarios/mine.yaml',
    `title: '${MARKUP}'\nprotocol: 2pc\nduration: 1s\n`,
  );
  file = await exportPlayground(reports);
});
afterEach(async () => {
  await reader.page.close();
  expect([...reader.errors, ...reader.requests.filter((url) => !url.startsWith('blob:'))]).toEqual(
    [],
  );
});
afterAll(async () => {
  await browser.close();
  reports.close();
});

async function open(hash = '', options: PageOptions = {}): Promise<void> {
  reader = await Reader.open(browser, file, { hash, ...options });
}

async function saveScreenshot(path: string): Promise<void> {
  if (process.env['UPDATE_SCREENSHOTS'] !== '1') return;
  await reader.settle();
  await reader.page.screenshot({ path: join(import.meta.dirname, '../..', path) });
}

/** Saves the scenario, and returns the violations of its replay, which must have the page's hash. */
async function saveAndReplay(): Promise<string[]> {
  const [download] = await Promise.all([
    reader.page.waitForEvent('download'),
    reader.press('Save file'),
  ]);
  await download.saveAs(reports.workshop.path(download.suggestedFilename()));
  const { stdout } = await reports.cli(['replay', download.suggestedFilename(), '--json']);
  const [{ hash, properties }] = JSON.parse(stdout).runs;
  expect(hash).toBe(await reader.readHash());
  return properties.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
}

const countActions = (): Promise<number> =>
  reader.page.getByTestId('actions').locator('li').count();
const toLink = (value: unknown): string =>
  `#data=${deflateRawSync(JSON.stringify(value)).toString('base64url')}`;

describe('a reader of the playground', () => {
  it('deposes a Raft leader and gets a stale read', async () => {
    await open('', { reducedMotion: true });
    await reader.choose('Get a stale read');
    await reader.press('Messages');
    await reader.goTo(0.6);
    await reader.nodes('leader').click();
    await reader.press('Cut');
    await reader.send('c1', 'write');
    await reader.goTo(2);
    expect(await reader.nodes('leader').count()).toBe(2);
    await reader.send('c2', 'read');
    expect(await reader.read('verdicts')).not.toContain('violated');
    await reader.press('Next');
    expect(await reader.read('verdicts')).toContain('violated');
    expect(await reader.read('caption')).toContain('Goal');
    expect([await countActions(), await saveAndReplay()]).toEqual([3, ['linearizable']]);
  });

  it('blocks 2PC by killing its coordinator, and frees it with a restart', async () => {
    await open('', { reducedMotion: true });
    await reader.choose('Block two-phase commit');
    await reader.press('Messages');
    await reader.goTo(0.295);
    await reader.nodes('collecting votes').click();
    await reader.press('Kill');
    await reader.send('c2', 'read');
    await reader.goTo(0.898);
    expect(await reader.nodes('in doubt').count()).toBe(3);
    expect(await reader.nodes('read x').innerText()).toContain('waiting');
    expect([await countActions(), await saveAndReplay()]).toEqual([2, []]);
    await reader.press('Restart');
    await reader.goTo(1.5);
    expect(await reader.nodes('read x').innerText()).toContain('93');
  });

  it('drops a message, shares the result as a link, and undoes it, with the keyboard', async () => {
    await open('#run=playground-2pc&at=91000', { reducedMotion: true });
    await reader.press('Messages');
    const { page } = reader;
    const original = await reader.readHash();
    await page.keyboard.press('Shift+ArrowRight');
    expect(await reader.readTime()).toBe(0.101);
    await page.keyboard.press('Shift+ArrowLeft');
    await reader.field('Vote yes from n2 to n1').press('Enter');
    await page.getByRole('button', { name: 'Drop', exact: true }).press('Space');
    await reader.settle();
    expect(await reader.field('Vote yes from n2 to n1, lost').count()).toBe(1);
    const changed = await reader.readHash();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await reader.press('Copy link');
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.keyboard.press('Control+z');
    await reader.settle();
    expect([await reader.readHash(), await countActions()]).toEqual([original, 0]);
    await reader.follow(new URL(link).hash);
    expect([await reader.readHash(), await reader.readTime()]).toEqual([changed, 0.091]);
    expect(changed).not.toBe(original);
  });

  it('tells a bug from its fix, and fixes the bug with a setting', async () => {
    await open('#run=kleppmann-gc-pause&run=kleppmann-gc-pause-fenced&step=10');
    await saveScreenshot('docs/guides/playground.png');
    const listBadges = (): Promise<string[]> =>
      reader.page
        .locator('header .verdict .badge:first-child')
        .evaluateAll((all) => all.map(({ classList }) => classList[1]));
    expect(await listBadges()).toEqual(['broken', 'holds']);
    expect(await reader.read('caption')).toContain('token');
    await reader.press('Take over');
    await reader.field('fence').selectOption('quorum-max-writeback');
    await reader.settle();
    expect(await reader.page.getByTestId('verdicts').first().innerText()).not.toContain(
      'no-lost-update',
    );
    expect(await reader.read('claim')).toContain('RedLock');
  });

  it('has one column on a phone', async () => {
    await open('', { width: 390, height: 844, reducedMotion: true });
    for (const hash of ['#lang=en', '#run=zk-queue&run=zk-herd', '#run=playground-raft']) {
      await reader.follow(hash);
      expect(await reader.page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    }
    const { y, width } = await reader.page.getByTestId('picture').boundingBox();
    expect([y < 300, width > 340]).toEqual([true, true]);
  });

  it('moves the cursor of the full report', async () => {
    await open('#run=playground-2pc&at=0');
    await reader.press('Full report');
    await reader.page.getByTestId('opening').waitFor();
    await reader.goTo(0.07);
    await expect.poll(() => callHook(reader.page, 'timeOf(__r.state().cursor)')).toBe(70_000);
    await reader.page
      .getByTestId('opening')
      .getByRole('button', { name: /prepares transaction/ })
      .first()
      .click();
    await expect.poll(() => reader.readTime()).toBeGreaterThan(0.08);
  });

  it('switches a planted bug on, and finds its failure', async () => {
    await open('#run=tcc-defaults&at=0');
    await reader.press('Take over');
    await reader.page.getByRole('button', { name: 'Find a failure' }).click();
    await reader.press('Stop searching');
    await reader.field('Planted bug').selectOption('empty-rollback-refused');
    await reader.settle();
    await reader.press('Find a failure');
    expect(await reader.read('status')).toMatch(/shrinking: [0-2]\. Tried tcc/);
    expect(await saveAndReplay()).not.toEqual([]);
  });

  it('cannot change a run during a search, and sees its failure alone until Undo', async () => {
    await open('#run=tcc-cancel-all-branches&run=tcc-seed-cancel-only-succeeded&at=0', {
      reducedMotion: true,
    });
    const { page } = reader;
    const claim = await reader.read('claim');
    await reader.press('Take over');
    await page.getByRole('button', { name: 'Find a failure' }).click();
    await expect.poll(() => reader.read('status'), { timeout: 60_000 }).toContain('Tried');
    const enabled = page.locator('#controls :is(button, select, input):enabled:visible');
    expect(await enabled.allInnerTexts()).toEqual(['Stop searching']);
    expect(await page.getByRole('button', { name: 'Run longer' }).isDisabled()).toBe(true);
    await reader.press('Stop searching');
    await reader.field('Selected run').selectOption('B');
    await reader.press('Find a failure');
    expect(await page.getByTestId('picture').count()).toBe(1);
    expect(await reader.read('claim')).not.toBe(claim);
    await reader.press('Undo');
    expect([await page.getByTestId('picture').count(), await reader.read('claim')]).toEqual([
      2,
      claim,
    ]);
  });

  it('gets errors and confirmations in Chinese', async () => {
    await open('#run=playground-2pc&lang=zh', { reducedMotion: true });
    await reader.field('值').fill('{"to":"y"}');
    await reader.press('发送');
    expect(await reader.read('error')).toContain('缺少 amount');
    await reader.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await reader.press('复制链接');
    expect(await reader.page.locator('#flash').textContent()).toBe('已复制');
  });

  it("opens the project's own scenario, whose title stays text, and learns why a request is invalid", async () => {
    await open('', { reducedMotion: true });
    await reader.choose(MARKUP);
    expect(await reader.read('verdicts')).toContain(MARKUP);
    await reader.press('Take over');
    await reader.field('Value').fill('{"to":"y"}');
    await reader.press('Send');
    expect([await reader.read('error'), await countActions()]).toEqual([
      expect.stringContaining('amount'),
      0,
    ]);
  });

  it('gets a message for an invalid or oversized link', async () => {
    await open();
    const raft = { protocol: 'raft', duration: '1s' };
    for (const [hash, message] of [
      ['#run=nothing', '"nothing"'],
      ['#what', 'link'],
      [toLink([raft]).slice(0, -5), 'damaged'],
      [toLink('alert(1)'), 'damaged'],
      [`#data=${'A'.repeat(20_000)}`, '16000'],
      [toLink([{ ...raft, title: 'x'.repeat(300_000) }]), '200 kB'],
      [toLink(Array(5).fill(raft)), '5 scenarios'],
      [toLink([{ ...raft, protocolFile: './mine.js' }]), 'code'],
      [toLink([{ protocol: 'constructor' }]), '"constructor"'],
      [toLink([{ ...raft, [MARKUP]: 1 }]), MARKUP],
      [toLink([{ ...raft, duration: '1h' }]), '200,000'],
    ]) {
      await reader.follow(hash!);
      expect(await reader.read('error')).toContain(message);
    }
    await reader.follow(toLink([raft]));
    await reader.press('Messages');
    expect(await reader.nodes('follower').count()).toBeGreaterThan(0);
  });

  it('can use it at 1,024 pixels with reduced motion', async () => {
    await open('', { width: 1024, reducedMotion: true });
    await reader.page.getByRole('searchbox').fill('herd');
    await reader.page.evaluate(AXE);
    for (const hash of [
      '#',
      '#run=playground-2pc&at=95000',
      '#run=cascade-with-breaker&step=3',
      '#run=showcase&run=kleppmann-gc-pause&at=1600000',
    ]) {
      await reader.follow(hash);
      const problems = await reader.page.evaluate(
        'axe.run("#top, #guide, #desk", { resultTypes: ["violations"] }).then(({ violations }) => violations.map(({ id, nodes }) => `${id} ${nodes[0].html}`))',
      );
      expect([
        problems,
        await reader.page.evaluate('document.documentElement.scrollWidth'),
      ]).toEqual([[], 1024]);
    }
    await reader.follow('#run=showcase');
    expect([await reader.readTime(), await reader.field('Play').count()]).toEqual([0, 1]);
  });
});
