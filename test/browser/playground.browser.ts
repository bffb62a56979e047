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
    await open();
    await saveScreenshot('benchmarks/screenshots/playground-start.png');
    await reader.choose('Get a stale read');
    await reader.goTo(0.6);
    await reader.nodes('leader').click();
    await reader.press('Cut');
    await reader.send('c1', 'write');
    await reader.goTo(2);
    expect(await reader.nodes('leader').count()).toBe(2);
    await reader.send('c2', 'read');
    expect(await reader.read('verdicts')).toMatch(/linearizable.*2\.0\d\d s/s);
    await reader.goTo(2.015);
    await saveScreenshot('docs/guides/playground.png');
    expect([await countActions(), await saveAndReplay()]).toEqual([3, ['linearizable']]);
  });

  it('makes two clients hold a RedLock', async () => {
    await open();
    await reader.choose('Give one RedLock');
    await reader.goTo(0.5);
    await reader.nodes('holder').click();
    await reader.press('Pause');
    await reader.send('c2', 'increment');
    await reader.press(/^Go to/);
    await saveScreenshot('benchmarks/screenshots/playground-lock.png');
    expect(await reader.nodes('holder').count()).toBe(2);
    expect(await countActions()).toBe(2);
    expect(await saveAndReplay()).toContain('mutual-exclusion-belief');
  });

  it('blocks 2PC by killing its coordinator, and frees it with a restart', async () => {
    await open();
    await reader.choose('Block two-phase commit');
    await reader.goTo(0.295);
    await reader.nodes('collecting votes').click();
    await reader.press('Kill');
    await reader.send('c2', 'read');
    await reader.goTo(0.898);
    await saveScreenshot('benchmarks/screenshots/playground-transaction.png');
    expect(await reader.nodes('in doubt').count()).toBe(3);
    expect(await reader.nodes('read x').innerText()).toContain('waiting');
    expect([await countActions(), await saveAndReplay()]).toEqual([2, []]);
    await reader.press('Restart');
    await reader.goTo(1.5);
    expect(await reader.nodes('read x').innerText()).toContain('93');
  });

  it('drops a message, shares the result as a link, and undoes it, with the keyboard', async () => {
    await open('#run=playground-2pc&at=91000');
    const { page } = reader;
    const original = await reader.readHash();
    await page.keyboard.press('ArrowRight');
    expect(await reader.readTime()).toBe(0.101);
    await page.keyboard.press('ArrowLeft');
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

  it('plays to the end, and moves the cursor of the report', async () => {
    await open('#run=playground-2pc');
    await reader.field('Speed').selectOption('64×');
    await reader.field('Play').waitFor();
    expect(await reader.readTime()).toBeGreaterThan(2);
    await reader.goTo(0.07);
    await expect.poll(() => callHook(reader.page, 'timeOf(__r.state().cursor)')).toBe(70_000);
    await reader.page
      .getByTestId('opening')
      .getByRole('button', { name: /^Prepare,/ })
      .first()
      .click();
    await expect.poll(() => reader.readTime()).toBe(0.08);
  });

  it('switches a planted bug on, and finds its failure', async () => {
    await open('#run=tcc-defaults&at=0');
    await reader.page.getByRole('button', { name: 'Find a failure' }).click();
    await reader.press('Stop searching');
    await reader.field('Planted bug').selectOption('empty-rollback-refused');
    await reader.settle();
    await reader.press('Find a failure');
    expect(await reader.read('status')).toMatch(/\b[12] faults?/);
    expect(await saveAndReplay()).not.toEqual([]);
  });

  it('searches the guide in Chinese, and opens a pair side by side', async () => {
    await open();
    await reader.choose('中文');
    await reader.page.getByRole('searchbox').fill('缓存雪崩');
    expect(await reader.read('results')).toContain('load/avalanche');
    await reader.page.getByRole('searchbox').fill('');
    await reader.choose('cap-triangle-available · cap-triangle-consistent');
    const boxes = await Promise.all(
      (await reader.page.locator('.stage').all()).map((one) => one.boundingBox()),
    );
    expect(boxes.map(({ y }) => y)).toEqual([boxes[0]!.y, boxes[0]!.y]);
  });

  it("opens the project's own scenario, whose title stays text, and learns why a request is invalid", async () => {
    await open('', { reducedMotion: true });
    await reader.choose(MARKUP);
    expect(await reader.read('verdicts')).toContain(MARKUP);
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
    expect(await reader.nodes('follower').count()).toBeGreaterThan(0);
  });

  it.for([false, true])(
    'can use it at 1,024 pixels with reduced motion (dark: %s)',
    async (dark) => {
      await open('', { dark, width: 1024, reducedMotion: true });
      await reader.page.getByRole('searchbox').fill('herd');
      await reader.page.evaluate(AXE);
      for (const hash of [
        '#',
        '#run=playground-2pc&at=95000',
        '#run=showcase&run=kleppmann-gc-pause&at=1600000',
      ]) {
        await reader.follow(hash);
        const problems = await reader.page.evaluate(
          'axe.run("#top, #guide, #desk, #summary").then(({ violations }) => violations.map(({ id, nodes }) => `${id} ${nodes[0].html}`))',
        );
        expect([
          problems,
          await reader.page.evaluate('document.documentElement.scrollWidth'),
        ]).toEqual([[], 1024]);
      }
      await reader.follow('#run=showcase');
      expect([await reader.readTime(), await reader.field('Play').count()]).toEqual([0, 1]);
    },
  );

  it('sees the effect of an action in about the time of one run', async () => {
    await open('#run=default-faults&at=1000000');
    const ratios: number[] = [];
    for (let count = 0; count < 7; count += 1) {
      ratios.push(
        await reader.page.evaluate(async () => {
          const drawn = new Promise((resolve) =>
            new MutationObserver(resolve).observe(document.getElementById('stages')!, {
              childList: true,
            }),
          );
          const startMs = performance.now();
          [...document.querySelectorAll<HTMLElement>('#controls button')]
            .find((one) => /^Res/.test(one.textContent))!
            .click();
          await drawn;
          return (performance.now() - startMs) / window.__playground.scenario.runMs;
        }),
      );
      await reader.settle();
    }
    console.log(`action / run: ${ratios.map((ratio) => ratio.toFixed(2)).join(' ')}`);
    expect(Math.min(...ratios)).toBeLessThan(2);
  });
});
