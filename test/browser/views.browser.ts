import { readFileSync } from 'node:fs';

import { afterAll, describe, expect, it } from 'vitest';

import { matchMessage } from '../message.ts';
import { callHook, Browser, waitForRedraw } from './browser.ts';
import { getFixturePath, Reports } from './reports.ts';

const browser = new Browser();
const reports = new Reports();
afterAll(async () => {
  await browser.close();
  reports.close();
});

describe('the manual order editor', () => {
  it('names the invalid operation and the reason in a failing history', async () => {
    const { page } = await browser.open(await reports.write('failing', ['showcase']), {
      hash: '#v=operations',
    });
    for (const index of [0, 1, 2, 3])
      await page.locator(`.chip[data-operation="${index}"]`).click();
    expect(await page.getByTestId('own-verdict').textContent()).toEqual(
      matchMessage('#3', 'x', '-> 10', 20, 10),
    );
    await page.getByRole('button', { name: 'Remove #2' }).click();
    expect(await page.getByTestId('own-verdict').textContent()).toEqual(
      matchMessage('#2', 'x', 20),
    );
  });
});

describe('metrics', () => {
  it("align with the diagram's time axis and faults", async () => {
    const { page } = await browser.open(
      await reports.write('metrics', [getFixturePath('seven-nodes')]),
      {
        hash: '#v=metrics',
      },
    );
    await callHook(page, 'set({ from: 500000, to: 1700000 })');
    await waitForRedraw(page);
    const { faults } = await callHook<{ faults: { startUs: number; endUs: number }[] }>(
      page,
      'facts()',
    );
    for (const us of [faults[0]!.startUs, faults[0]!.endUs, 1_500_000]) {
      const above = await callHook<number>(page, `xOfTime(${us})`);
      const charts = await callHook<number[]>(page, `chartPositions(${us})`);
      expect(charts.length).toBeGreaterThanOrEqual(4);
      for (const x of charts) expect(Math.abs(x - above)).toBeLessThanOrEqual(2);
    }
  });
});

describe('two runs side by side', () => {
  it('are centered on the first event that differs', async () => {
    const file = await reports.write('pair', ['leader-read-local', 'leader-read-quorum']);
    const { page, errors } = await browser.open(file);
    expect((await callHook<{ tab: string }>(page, 'state()')).tab).toBe('compare');
    expect(await page.locator('#panel-compare h3').textContent()).toEqual(matchMessage(/\d+/));
    expect(await page.locator('tr.first').count()).toBeGreaterThan(0);
    const shared = await page.locator('table.compare tr.same').count();
    expect(shared).toBeGreaterThan(0);
    expect(errors).toEqual([]);
  });
});

describe('a campaign', () => {
  it('lists its failures and the total number of runs', async () => {
    const fuzz = await reports.cli([
      'fuzz',
      'leader-read-local',
      '--set',
      'properties.linearizable=holds',
      '--seeds',
      '1..2',
      '--workers',
      '0',
      '--no-shrink',
      '--json',
    ]);
    const file = reports.workshop.write('fuzz.json', fuzz.stdout);
    const { page, errors } = await browser.open(
      await reports.write('campaign', [reports.workshop.path(file)]),
    );
    const data = JSON.parse(readFileSync(reports.workshop.path(file), 'utf8')) as {
      seeds: number;
      failed: number;
      buckets: unknown[];
    };
    expect(await page.getByTestId('totals').textContent()).toContain(`${data.seeds} runs:`);
    expect(await page.locator('.bucket').count()).toBe(data.buckets.length);
    expect(await page.locator('.bucket .command').first().textContent()).toContain('replay');
    expect(await page.locator('#main').isVisible()).toBe(false);

    await page.getByRole('button', { name: 'Show this failure' }).last().click();
    await page.locator('#space-time').waitFor();
    await page.locator('table.events tbody tr').first().waitFor();
    await page.getByRole('button', { name: 'Campaign' }).click();
    await page.locator('.bucket').first().waitFor();

    await page.getByRole('button', { name: 'Show this failure' }).last().click();
    await page.locator('#space-time').waitFor();
    await page.goBack();
    await page.locator('.bucket').first().waitFor();
    await page.goForward();
    await page.locator('#space-time').waitFor();
    await page.goBack();
    await page.setViewportSize({ width: 390, height: 800 });
    await page.locator('.bucket').first().waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(errors).toEqual([]);
  });
});

describe('the log view', () => {
  it('shows output between faults, filters it and moves the cursor', async () => {
    const { workshop } = reports;
    workshop.write('tick.cjs', 'let n = 0; setInterval(() => console.log(`<b>tick ${++n}`), 2);');
    const scenario = workshop.write(
      'ticks.yaml',
      `name: ticks
services: { left: { entry: ./tick.cjs }, right: { entry: ./tick.cjs } }
faults: [{ id: f1, at: 15ms, kind: kill, target: left, for: 10ms }]
duration: 1s
liveness: none
`,
    );
    const file = await reports.write('ticks', [workshop.path(scenario)]);
    const { page, errors } = await browser.open(file, { hash: '#v=logs' });
    expect(await page.locator('.log .fault').first().textContent()).toContain('left');
    const shown = await page.locator('.log .line').count();
    await page.locator('.log .more').click();
    expect(await page.locator('.log .line').count()).toBeGreaterThan(shown);

    await page.getByLabel('Service').selectOption('right');
    await page.getByLabel('Filter log lines').fill('TICK 444');
    await waitForRedraw(page);
    expect(await page.locator('.log .output bdi').allTextContents()).toEqual(['<b>tick 444']);
    await page.locator('.log .output').click();
    await page.locator('.log .output[aria-current=true]').waitFor();
    expect(await page.locator('#inspector').textContent()).toContain('tick 444');
    expect(errors).toEqual([]);
  });
});

describe('a history without a unit of time', () => {
  it('opens on its operations, and the arrow keys step through them', async () => {
    const file = reports.workshop.write(
      'stale.csv',
      'client,op,key,value,start,end\n1,write,x,1,100,200\n1,write,x,2,300,400\n2,read,x,1,500,600\n',
    );
    const { page, errors } = await browser.open(await reports.write('stale', [file]));
    expect(await page.getByRole('tab').allInnerTexts()).toEqual(['Operations 2']);
    await page.keyboard.press('ArrowLeft');
    await waitForRedraw(page);
    expect(await page.locator('table.operations .current').innerText()).toMatch(
      /#1\s+c1\s+write x 2\s+line 3: 300\s+line 3: 400/,
    );
    expect(await page.locator('#inspector').innerText()).toContain('#1 c1');
    expect(await page.locator('#page').innerText()).not.toMatch(/\d\.\d+ s/);
    expect(errors).toEqual([]);
  });
});

describe('a history of transactions', () => {
  it('is drawn as a dependency cycle with explained edges', async () => {
    const skew = [
      {
        process: 0,
        type: 'invoke',
        f: 'txn',
        value: [
          ['r', 'x', null],
          ['w', 'y', 1],
        ],
        time: 1,
      },
      {
        process: 1,
        type: 'invoke',
        f: 'txn',
        value: [
          ['r', 'y', null],
          ['w', 'x', 2],
        ],
        time: 2,
      },
      {
        process: 0,
        type: 'ok',
        f: 'txn',
        value: [
          ['r', 'x', null],
          ['w', 'y', 1],
        ],
        time: 3,
      },
      {
        process: 1,
        type: 'ok',
        f: 'txn',
        value: [
          ['r', 'y', null],
          ['w', 'x', 2],
        ],
        time: 4,
      },
    ];
    const file = reports.workshop.write(
      'skew.jsonl',
      skew.map((line) => JSON.stringify(line)).join('\n'),
    );
    const { page, errors } = await browser.open(
      await reports.write('skew', [reports.workshop.path(file)]),
      { hash: '#v=transactions' },
    );
    expect(await page.getByTestId('cycle').textContent()).toContain('Write skew');
    expect(await page.locator('svg.cycle path.edge.rw').count()).toBe(2);
    expect(errors).toEqual([]);
  });
});

describe('a run that differs from its recording', () => {
  it('is reported as changed, with exit code 3', async () => {
    await reports.cli(['run', 'vote-once']);
    const folder = readFileSync(reports.workshop.path('.splitbrain/runs/last'), 'utf8').trim();
    const record = reports.workshop.path(folder, 'run.json');
    const json = JSON.parse(readFileSync(record, 'utf8')) as Record<string, unknown>;
    reports.workshop.write(
      `${folder}/run.json`,
      JSON.stringify({ ...json, hash: '0123456789abcdef' }),
    );
    const { page } = await browser.open(await reports.write('leaky', ['last'], 3));
    expect(await page.getByTestId('badge').textContent()).toBe('! changed since the recording');
    expect(await page.getByTestId('cli-text').textContent()).toContain(
      'expected trace 0123456789abcdef',
    );
  });
});

describe('the schedule', () => {
  it('is shown as YAML, with the effect of each fault', async () => {
    const { page } = await browser.open(
      await reports.write('schedule', [getFixturePath('vacuous')]),
      {
        hash: '#v=schedule',
      },
    );
    expect(await page.getByTestId('schedule-text').textContent()).toContain('kind: isolate');
    expect(await page.locator('table.faults tr.idle').textContent()).toContain('no effect');
  });
});
