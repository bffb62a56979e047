import { test as property, fc } from '@fast-check/vitest';
import { describe, expect, it } from 'vitest';

import { formatHash, parseHash, type ViewState } from '../../src/page/app/state.ts';
import { panRange, zoomRange } from '../../src/page/app/view-window.ts';
import { Axis } from '../../src/page/layout/axis.ts';
import { layOutArc, layOutCircle } from '../../src/page/layout/circle.ts';
import { assignFaultRows } from '../../src/page/layout/fault-rows.ts';
import { laneAt, layOutLanes, packRows } from '../../src/page/layout/lanes.ts';
import { findRoundTicks, formatTick } from '../../src/page/draw/axis-line.ts';

const times = fc
  .array(fc.integer({ min: 0, max: 5_000_000 }), { minLength: 1, maxLength: 60 })
  .map((list) => Float64Array.from(list.sort((a, b) => a - b)));
const events = (count: number): Int32Array => Int32Array.from({ length: count }, (_, at) => at + 1);

describe('an axis', () => {
  property.prop([times, fc.constantFrom('time' as const, 'folded' as const, 'rank' as const)])(
    'preserves the order of rows and maps positions back to them',
    (timeUs, mode) => {
      const axis = new Axis(mode, timeUs, events(timeUs.length), 5_000_000);
      for (let row = 1; row < timeUs.length; row += 1)
        expect(axis.ofRow(row)).toBeGreaterThanOrEqual(axis.ofRow(row - 1));
      for (let row = 0; row < timeUs.length; row += 1) {
        const found = axis.rowAt(axis.ofRow(row));
        expect(axis.ofRow(found)).toBe(axis.ofRow(row));
      }
    },
  );

  property.prop([times, fc.integer({ min: 0, max: 5_000_000 })])(
    'with folds maps positions back to times',
    (timeUs, us) => {
      const axis = new Axis('folded', timeUs, events(timeUs.length), 5_000_000);
      expect(axis.timeAt(axis.ofTime(us))).toBeCloseTo(us, 3);
    },
  );

  it('collapses long idle periods', () => {
    const axis = new Axis('folded', Float64Array.of(0, 1000, 900_000), events(3), 1_000_000);
    expect(axis.folds.map(({ fromUs, toUs }) => [fromUs, toUs])).toEqual([
      [1000, 900_000],
      [900_000, 1_000_000],
    ]);
    expect(axis.end).toBeLessThan(20_000);
  });
});

describe('lanes', () => {
  const nodes = ['n1', 'n2', 'c1'].map((name) => ({
    name,
    kind: name.startsWith('c') ? ('client' as const) : ('server' as const),
  }));

  it('put clients first, do not overlap, and omit hidden nodes', () => {
    const layout = layOutLanes(nodes, new Set(), 2, 400);
    expect(layout.lanes.map(({ node }) => node)).toEqual([2, 0, 1]);
    for (const [index, lane] of layout.lanes.entries()) {
      expect(laneAt(layout, lane.lineY)).toBe(lane);
      if (index > 0)
        expect(lane.top).toBe(layout.lanes[index - 1]!.top + layout.lanes[index - 1]!.height);
    }
    expect(layOutLanes(nodes, new Set([0]), 0, 400).byNode[0]).toBeUndefined();
  });

  property.prop([
    fc.array(fc.tuple(fc.integer({ min: 0, max: 50 }), fc.integer({ min: 1, max: 20 }))),
  ])('of packed intervals never overlap', (pairs) => {
    const intervals = pairs.map(([from, length]) => ({ from, to: from + length }));
    const rows = packRows(intervals);
    for (const [i, a] of intervals.entries())
      for (const [j, b] of intervals.entries())
        if (i < j && rows[i] === rows[j]) expect(a.to <= b.from || b.to <= a.from).toBe(true);
  });
});

describe('the visible range', () => {
  property.prop([
    fc.double({ min: 0, max: 900, noNaN: true }),
    fc.double({ min: 1, max: 100, noNaN: true }),
    fc.double({ min: -2000, max: 2000, noNaN: true }),
  ])('keeps its length and stays within the run when panned', (from, span, by) => {
    const moved = panRange(from, from + span, by, 1000);
    expect(moved.to - moved.from).toBeCloseTo(span, 6);
    expect(moved.from).toBeGreaterThanOrEqual(-20 - 1e-6);
    expect(moved.to).toBeLessThanOrEqual(1020 + 1e-6);
  });

  it('zooms around a fixed position', () => {
    const { from, to } = zoomRange(400, 600, 450, 0.5, 1000);
    expect(to - from).toBeCloseTo(100);
    expect((450 - from) / (to - from)).toBeCloseTo(0.25);
  });
});

describe('the URL hash', () => {
  const state: ViewState = {
    run: 0,
    isExpanded: true,
    cursor: 17,
    operation: 3,
    from: 100,
    to: 900,
    axis: 'rank',
    tab: 'metrics',
    repeats: true,
    unfolded: true,
    hidden: new Set([1, 4]),
    filter: 'n1 kind:drop "#&=',
    logNode: 'api1',
    logFilter: 'error & retry',
  };

  it.each(['events', 'campaign'] as const)('keeps the first screen from the tab %s', (tab) => {
    const back = parseHash(
      formatHash({ ...state, run: 2, isExpanded: false, tab }, String),
      () => 0,
    );
    expect(back).toEqual({ run: 2, ...(tab === 'campaign' && { tab }) });
  });

  it('round-trips the whole view state', () => {
    const hash = formatHash(state, (row) => `${row}.2`);
    const back = parseHash(hash, (event, offset) => event * 100 + offset);
    expect({ ...back, run: 0 }).toEqual({ ...state, cursor: 1702 });
  });

  property.prop([fc.string({ unit: 'binary' })])('parses any text without throwing', (text) => {
    expect(parseHash(`#${text}`, () => 0)).toBeTypeOf('object');
  });
});

describe('ticks', () => {
  it('are round numbers with as many decimals as needed', () => {
    expect(findRoundTicks(0, 1_000_000, 5)).toEqual([
      0, 200_000, 400_000, 600_000, 800_000, 1_000_000,
    ]);
    expect(formatTick(1_600_000, 200_000)).toBe('1.6 s');
    expect(formatTick(2_000_000, 1_000_000)).toBe('2 s');
    expect(findRoundTicks(5, 5, 4)).toEqual([]);
  });
});

describe('a cycle of transactions', () => {
  it('is laid out on a circle, with arcs that end outside the nodes', () => {
    const places = layOutCircle(3, { x: 0, y: 0 }, 100);
    for (const { x, y } of places) expect(Math.hypot(x, y)).toBeCloseTo(100);
    const { start, end } = layOutArc(places[0]!, places[1]!, 20);
    expect(Math.hypot(start.x - places[0]!.x, start.y - places[0]!.y)).toBeCloseTo(20);
    expect(Math.hypot(end.x - places[1]!.x, end.y - places[1]!.y)).toBeCloseTo(24);
  });
});

describe('fault rows', () => {
  const fault = (startUs: number | null, endUs: number | null, kind = 'isolate') => ({
    label: `leader-gone ${kind}`,
    kind,
    startUs,
    endUs,
    effect: 1,
  });
  const rowsOf = (faults: readonly unknown[], widthPx: number) =>
    assignFaultRows(faults as never, 1_000_000, widthPx);
  const three = [fault(0, 100_000), fault(200_000, 300_000), fault(900_000, 950_000)];

  it('a label that would overlap the next fault gets its own row', () => {
    expect(rowsOf(three, 2_000)).toEqual({ rows: [0, 0, 0], count: 1 });
    expect(rowsOf(three, 500)).toEqual({ rows: [0, 1, 0], count: 2 });
  });

  it('faults that never started get no row', () => {
    expect(rowsOf([fault(null, null), fault(0, null)], 500)).toEqual({ rows: [-1, 0], count: 1 });
    expect(rowsOf([], 500)).toEqual({ rows: [], count: 0 });
  });

  it('very many faults share rows without space for labels', () => {
    const many = Array.from({ length: 3_000 }, (_, at) => fault(at * 300, at * 300 + 250));
    expect(rowsOf(many, 500).count).toBe(1);
  });
});
