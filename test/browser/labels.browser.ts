import type { Page } from 'playwright-core';
import { afterAll, describe, expect, it } from 'vitest';

import { Browser, callHook, waitForRedraw } from './browser.ts';
import { findLabelProblems } from './picture-labels.ts';
import { getFixturePath, Reports } from './reports.ts';

const browser = new Browser();
const reports = new Reports();
afterAll(async () => {
  await browser.close();
  reports.close();
});

/** A scenario with a load, one with folded lanes, and one with every kind of label. */
const SCENARIOS = ['tiers-nemesis', 'kleppmann-gc-pause', 'seven-nodes'];
const FIXTURES = ['seven-nodes', 'overload'];
const WIDTHS = [1440, 900, 480];
const ZOOMS = [1, 5, 40];

/**
 * Draws the diagram at a width and a zoom, and inspects the calls to the canvas, so that the result
 * does not depend on the code that places the labels.
 */
function inspectDiagram({ widths, zooms }: { widths: number[]; zooms: number[] }): string[] {
  const hooks = (window as unknown as { __r: Hooks }).__r;
  const canvas = document.getElementById('space-time') as HTMLCanvasElement;
  const context = canvas.getContext('2d')!;
  const original = CanvasRenderingContext2D.prototype;
  const problems: string[] = [];
  let texts: { text: string; box: DOMRect }[] = [];
  let backing = new DOMRect();
  let view = '';
  const covers = (outer: DOMRect, { left, right, top, bottom }: DOMRect, slack: number): boolean =>
    Math.max(outer.left - left, right - outer.right, outer.top - top, bottom - outer.bottom) <=
    slack;
  context.roundRect = (x, y, width, height, radius) => {
    backing = new DOMRect(x, y, width, height);
    original.roundRect.call(context, x, y, width, height, radius);
  };
  context.stroke = () => {
    if (texts.length > 0) problems.push(`${view}: a line is drawn over the labels`);
    original.stroke.bind(context)();
  };
  context.fillText = (text, x, y) => {
    const size = context.measureText(text);
    const box = new DOMRect(
      x - size.actualBoundingBoxLeft,
      y - size.actualBoundingBoxAscent,
      size.actualBoundingBoxLeft + size.actualBoundingBoxRight,
      size.actualBoundingBoxAscent + size.actualBoundingBoxDescent,
    );
    if (!covers(backing, box, 1.5)) problems.push(`${view}: "${text}" has no background`);
    if (!covers(new DOMRect(0, 0, canvas.width, canvas.height), box, 0))
      problems.push(`${view}: "${text}" is cut off`);
    for (const { text: other, box: b } of texts)
      if (box.left < b.right && b.left < box.right && box.top < b.bottom && b.top < box.bottom)
        problems.push(`${view}: "${text}" overlaps "${other}"`);
    texts.push({ text, box });
    original.fillText.call(context, text, x, y);
  };
  const { from, to, cursor } = hooks.state();
  const center = cursor < 0 ? (from + to) / 3 : hooks.timeOf(cursor);
  for (const width of widths)
    for (const zoom of zooms) {
      canvas.parentElement!.style.width = `${width}px`;
      [texts, view] = [[], `${width} px, zoom ${zoom}`];
      hooks.set({ from: center - (center - from) / zoom, to: center + (to - center) / zoom });
      if (texts.length < 4) problems.push(`${view}: only ${texts.length} labels`);
    }
  return problems;
}

interface Hooks {
  state(): { from: number; to: number; cursor: number };
  set(change: { from: number; to: number }): void;
  timeOf(row: number): number;
}

interface Geometry {
  readonly lanes: readonly { readonly top: number; readonly fold: unknown }[];
}

async function hover(page: Page, x: number, y: number): Promise<string | null> {
  await page.locator('#space-time').hover({ position: { x, y } });
  return page.locator('#tooltip').textContent();
}

const files = new Map<string, string>();

async function openReport(name: string): Promise<Page> {
  if (!files.has(name))
    files.set(
      name,
      await reports.write(`labels-${name}`, [
        FIXTURES.includes(name) ? getFixturePath(name) : name,
      ]),
    );
  return (await browser.open(files.get(name)!, { width: 1440, height: 900 })).page;
}

describe('the labels of the timeline', () => {
  it.each(SCENARIOS)('are whole and apart in %s', async (name) => {
    const page = await openReport(name);
    expect(await page.evaluate(inspectDiagram, { widths: WIDTHS, zooms: ZOOMS })).toEqual([]);
    await page.close();
  });

  it('have a tooltip where they do not fit', async () => {
    const page = await openReport('figure8-bug');
    await callHook(page, 'set({ from: 0, to: 200000000 })');
    const x = await callHook<number>(page, 'xOfTime(300000)');
    expect(await hover(page, x, 10)).toMatch(/^1\. .*\n2\. /);
    await page.close();
  });
});

it('a folded lane names its nodes, and opens on a click', async () => {
  const page = await openReport('kleppmann-gc-pause');
  const { lanes } = await callHook<Geometry>(page, 'geometry()');
  const y = lanes.find(({ fold }) => fold !== null)!.top + 10;
  expect(await hover(page, 30, y)).toContain('r1–r5');
  await page.locator('#space-time').click({ position: { x: 30, y } });
  await waitForRedraw(page);
  expect((await callHook<Geometry>(page, 'geometry()')).lanes).toHaveLength(lanes.length + 4);
  await page.keyboard.press('u');
  await waitForRedraw(page);
  expect((await callHook<Geometry>(page, 'geometry()')).lanes).toHaveLength(lanes.length);
  await page.close();
});

it.each(['overload'])(
  'the load picture of %s fits the first screen, with its labels apart',
  async (name) => {
    const page = await openReport(name);
    const { y, height } = (await page.locator('#opening').boundingBox())!;
    expect(y + height).toBeLessThan(900);
    expect(await page.locator('.load-caption').count()).toBeGreaterThanOrEqual(2);
    expect(await findLabelProblems(page)).toEqual([]);
    await page.setViewportSize({ width: 480, height: 900 });
    await page.waitForFunction(
      () => document.querySelector('#opening svg[role=img]')!.clientWidth < 480,
    );
    expect(await findLabelProblems(page)).toEqual([]);
    await page.close();
  },
);
