import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { findCausalPast } from '../page/causal-past.ts';
import { collectScenario } from '../page/collected-run.ts';
import { callHook, Browser, waitForRedraw } from './browser.ts';
import { getFixturePath, Reports } from './reports.ts';

const browser = new Browser();
const reports = new Reports();
let showcase: Page;
let seven: Page;

interface Facts {
  readonly drops: number;
  readonly violationRow: number;
  readonly culprit: number;
  readonly faults: readonly {
    readonly id: string;
    readonly startUs: number;
    readonly endUs: number;
  }[];
}
interface Geometry {
  readonly left: number;
  readonly width: number;
  readonly lanes: readonly {
    readonly node: number;
    readonly top: number;
    readonly height: number;
    readonly barTop: number;
    readonly barHeight: number;
    readonly lineY: number;
  }[];
  readonly faults: readonly {
    readonly id: string;
    readonly extent: readonly [number, number] | null;
  }[];
  readonly crosses: number;
  readonly messages: number;
  readonly segments: readonly (readonly {
    readonly row: number;
    readonly role: string;
    readonly tone: string;
  }[])[];
  readonly episodes: readonly { readonly node: number; readonly kind: string }[];
}

beforeAll(async () => {
  showcase = (await browser.open(await reports.write('showcase', ['showcase']))).page;
  seven = (await browser.open(await reports.write('seven', [getFixturePath('seven-nodes')]))).page;
});
afterAll(async () => {
  await browser.close();
  reports.close();
});

/** Returns the color at a point of the diagram, given in CSS pixels. */
async function colorAt(page: Page, x: number, y: number): Promise<string> {
  return page.evaluate(
    ([left, top]) => {
      const canvas = document.getElementById('space-time') as HTMLCanvasElement;
      const ratio = canvas.width / canvas.clientWidth;
      const { data } = canvas
        .getContext('2d')!
        .getImageData(Math.round(left! * ratio), Math.round(top! * ratio), 1, 1);
      return [...data].join(',');
    },
    [x, y],
  );
}

describe('fault bands', () => {
  it('span exactly the duration of the fault, and tint lanes by partition side', async () => {
    await callHook(seven, 'set({ from: 500000, to: 1700000 })');
    const { faults } = await callHook<Facts>(seven, 'facts()');
    const { faults: extents, lanes } = await callHook<Geometry>(seven, 'geometry()');
    const split = faults.find(({ id }) => id === 'split')!;
    const [from, to] = extents.find(({ id }) => id === 'split')!.extent!;
    const start = await callHook<number>(seven, `xOfTime(${split.startUs})`);
    const end = await callHook<number>(seven, `xOfTime(${split.endUs})`);
    expect(Math.abs(from - start)).toBeLessThanOrEqual(1);
    expect(Math.abs(to - end)).toBeLessThanOrEqual(1);
    // Nothing else is drawn just below the top of a lane.
    const tint = async (node: number, x: number): Promise<string> =>
      colorAt(seven, x, lanes.find((lane) => lane.node === node)!.top + 2);
    const inside = [await tint(1, from + 4), await tint(4, from + 4)];
    expect(inside[0]).not.toBe(await tint(1, from - 4));
    expect(inside[1]).not.toBe(await tint(4, from - 4));
    expect(inside[0]).not.toBe(inside[1]);
  });

  it('show a crash, a pause and clock drift', async () => {
    const { episodes, lanes } = await callHook<Geometry>(seven, 'geometry()');
    const seen = episodes.map(({ kind, node }) => `${kind} ${node}`);
    expect(new Set(seen)).toEqual(new Set(['down 4', 'paused 5']));
    const crash = await callHook<number>(seven, 'xOfTime(1100000)');
    const lane = lanes.find(({ node }) => node === 4)!;
    const clear = await callHook<number>(seven, 'xOfTime(1600000)');
    const ink = async (x: number): Promise<number> =>
      distinctColors(seven, x, lane.top + 2, 40, lane.height - 4);
    expect(await ink(crash)).toBeGreaterThan(1);
    expect(await ink(crash)).not.toBe(await ink(clear));
    await callHook(seven, 'set({ from: 200000, to: 1300000 })');
    const clock = lanes.find(({ node }) => node === 6)!;
    const skewed = await callHook<number>(seven, 'xOfTime(600000)');
    expect(
      await distinctColors(seven, skewed, clock.top + clock.height - 9, 30, 8),
    ).toBeGreaterThan(1);
  });
});

async function distinctColors(
  page: Page,
  x: number,
  y: number,
  w: number,
  h: number,
): Promise<number> {
  return page.evaluate(([left, top, width, height]) => {
    const canvas = document.getElementById('space-time') as HTMLCanvasElement;
    const { data } = canvas.getContext('2d')!.getImageData(left!, top!, width!, height!);
    return new Set(new Uint32Array(data.buffer)).size;
  }, [x, y, w, h].map(Math.round));
}

describe('messages', () => {
  it('are all drawn, and each dropped one ends in a cross', async () => {
    const { data, result } = collectScenario('raft/showcase');
    await callHook(showcase, 'set({ from: 0, to: 4000000, repeats: true })');
    const geometry = await callHook<Geometry>(showcase, 'geometry()');
    const { drops } = await callHook<Facts>(showcase, 'facts()');
    expect(drops).toBe(result.messages.lost);
    expect(geometry.crosses).toBe(drops);
    expect(geometry.messages).toBe(result.messages.sent);
    expect(data.rows.kind.length).toBeGreaterThan(0);
    expect(await showcase.getByTestId('shown').textContent()).toContain(
      `${result.messages.sent} messages`,
    );
  });
});

describe('swimlanes', () => {
  it('distinguish roles by color and by pattern', async () => {
    const { segments, lanes } = await callHook<Geometry>(showcase, 'geometry()');
    const roles = new Set(segments.flat().map(({ role }) => role));
    for (const role of ['candidate', 'follower', 'leader']) expect(roles).toContain(role);
    const sampleRole = async (role: string): Promise<{ colors: number; main: string }> => {
      const node = segments.findIndex((list) => list.some((one) => one.role === role));
      const { row } = segments[node]!.find((one) => one.role === role)!;
      await callHook(showcase, `moveTo(${row})`);
      const { cursor } = await callHook<{ cursor: number }>(showcase, 'state()');
      expect(cursor).toBe(row);
      const us = await showcase.evaluate<number>(`window.__r.timeOf(${row})`);
      await callHook(showcase, `set({ from: ${us - 20_000}, to: ${us + 4_000}, cursor: -1 })`);
      await callHook(showcase, `set({ from: ${us}, to: ${us + 3_000} })`);
      const { left } = await callHook<Geometry>(showcase, 'geometry()');
      const lane = lanes.find((one) => one.node === node)!;
      const colors = await distinctColors(
        showcase,
        left + 90,
        lane.barTop + 2,
        60,
        lane.barHeight - 4,
      );
      return { colors, main: await colorAt(showcase, left + 3, lane.barTop + 1) };
    };
    const [leader, candidate, follower] = [
      await sampleRole('leader'),
      await sampleRole('candidate'),
      await sampleRole('follower'),
    ];
    expect(new Set([leader.main, candidate.main, follower.main]).size).toBe(3);
    // Stripes distinguish the roles without color.
    expect(candidate.colors).toBeGreaterThan(leader.colors);
  });
});

describe('the violation', () => {
  it("highlights the violating operation and numbers the checker's order", async () => {
    const page = (await browser.open(await reports.write('culprit', ['showcase']))).page;
    expect((await callHook<Facts>(page, 'facts()')).culprit).toBe(3);
    await page.keyboard.press('2');
    await waitForRedraw(page);
    expect(await page.locator('tr.culprit').textContent()).toContain('✗ #3c2read x');
    expect(await page.locator('tr.witness').count()).toBe(2);
    expect(await page.getByTestId('order').textContent()).toContain('#0 < #1 < #2');
    expect(await page.getByTestId('order').textContent()).toContain('stops before #3');
  });

  it('is at most three keystrokes away from the fault that caused it', async () => {
    const { page } = await browser.open(await reports.write('keys', ['showcase']), {
      hash: '#e=1',
    });
    expect(await page.getByTestId('cause').textContent()).toMatch(/cut \(isolate n1\)/);
    await page.keyboard.press('n');
    await waitForRedraw(page);
    expect(await page.locator('.fault-line').textContent()).toContain('the violation needs: cut');
    await page.keyboard.press('f');
    await waitForRedraw(page);
    expect(await page.getByTestId('inspected').textContent()).toContain('fault starts: cut');
  });
});

describe('causes', () => {
  it('of a row match those computed in Node.js', async () => {
    const { open } = collectScenario('raft/showcase');
    for (const row of [40, 700, 1200]) {
      const inPage = await callHook<number[]>(showcase, `coneOf(${row})`);
      expect(inPage).toEqual([...findCausalPast(open.model, row)].sort((a, b) => a - b));
    }
  });

  it('of a clicked operation appear in the inspector', async () => {
    await callHook(showcase, 'set({ from: 550000, to: 800000, cursor: -1 })');
    const { lanes } = await callHook<Geometry>(showcase, 'geometry()');
    const lane = lanes[0]!;
    const x = await showcase.evaluate<number>(
      'window.__r.xOfTime(window.__r.timeOf(window.__r.rowsOf("complete")[0]))',
    );
    await showcase.locator('#space-time').scrollIntoViewIfNeeded();
    const box = (await showcase.locator('#space-time').boundingBox())!;
    await showcase.mouse.click(box.x + x - 2, box.y + lane.barTop + 5);
    await waitForRedraw(showcase);
    expect(await showcase.getByTestId('inspected').textContent()).toContain(
      'c1 completes: write x 10 ok',
    );
    expect(await showcase.getByTestId('why').locator('li').count()).toBeGreaterThan(1);
  });
});

describe('the slider', () => {
  it('shows the state that the run had at each event', async () => {
    const { open } = collectScenario('raft/showcase');
    const { rows } = open.model.data;
    for (let step = 1; step <= 50; step += 1) {
      const event = Math.floor((open.model.data.head.events * step) / 51);
      await showcase.locator('#slider').fill(String(event));
      const { cursor } = await callHook<{ cursor: number }>(showcase, 'state()');
      expect(rows.event[cursor]).toBe(event);
      const node = step % 5;
      expect(await callHook(showcase, `fieldsAt(${node}, ${cursor})`)).toEqual(
        JSON.parse(JSON.stringify(open.states.at(node, cursor).fields)),
      );
    }
  });
});
