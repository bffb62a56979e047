import { describe, expect, it } from 'vitest';

import { alignRuns } from '../../src/page/model/align-runs.ts';
import { findOutages } from '../../src/page/model/outages.ts';
import { filterRows } from '../../src/page/model/filter-rows.ts';
import { computeMetrics } from '../../src/page/model/metrics.ts';
import { OpenRun } from '../../src/page/app/open-run.ts';
import { nextEvent, nextViolation, findViolationRows } from '../../src/page/app/cursor-moves.ts';
import { findViolationWindow } from '../../src/page/app/store.ts';
import * as Kind from '../../src/sim/engine/event-kind.ts';
import { collectScenario } from './collected-run.ts';

const showcase = collectScenario('raft/showcase');
const { model } = showcase.open;

describe('the initial view', () => {
  it('shows the violation and the fault that caused it', () => {
    const { head } = model.data;
    const [from, to] = findViolationWindow(model, head.violationRow, model.endUs);
    const at = model.timeUs(head.violationRow);
    expect(from).toBeLessThan(head.faults[0]!.startUs!);
    expect(at).toBeGreaterThan(from);
    expect(at).toBeLessThan(to);
    expect(to - from).toBeLessThan(model.endUs * 0.8);
  });

  it('starts before both lock holders requested the lock', () => {
    const { model: run } = collectScenario('redlock/kleppmann-gc-pause').open;
    const { head } = run.data;
    const primary = head.properties[head.told]!;
    expect(primary.name).toBe('mutual-exclusion-belief');
    const invokeTimes = primary.operations.map((index) => head.operations[index]!.invokeUs!);
    expect(invokeTimes).toHaveLength(2);
    const [from, to] = findViolationWindow(run, head.violationRow, run.endUs);
    expect(from).toBeLessThanOrEqual(Math.min(...invokeTimes));
    expect(to).toBeGreaterThan(run.timeUs(head.violationRow));
  });

  it('is the whole run if the violation was detected at the end', () => {
    const last = model.data.rows.timeUs.length - 1;
    const unexplained = { ...model.data.head, told: -1 };
    const run = Object.assign(Object.create(model) as typeof model, {
      data: { ...model.data, head: unexplained },
    });
    expect(findViolationWindow(run, last, model.timeUs(last))).toEqual([0, model.timeUs(last)]);
  });

  it('has the cursor on the response of the violating operation', () => {
    const { head } = model.data;
    expect(head.culprit).toBe(3);
    expect(model.describe(head.violationRow)).toBe('c2 completes: read x ok -> 10');
    expect(findViolationRows(showcase.open)).toEqual([head.violationRow]);
    expect(nextViolation(showcase.open, -1, 1)).toBe(head.violationRow);
  });

  it('has the invocation and completion rows of the witness operations', () => {
    const [write] = model.data.head.operations.filter(({ index }) => index === 2);
    expect(model.describe(write!.invokeRow)).toBe('c1 invokes: write x 20');
    expect(model.describe(write!.completeRow)).toBe('c1 completes: write x 20 ok');
  });
});

describe('stepping', () => {
  it('visits every event once', () => {
    let row = 0;
    let count = 1;
    for (row = nextEvent(showcase.open, row, 1); row >= 0; row = nextEvent(showcase.open, row, 1))
      count += 1;
    expect(count).toBe(model.data.head.events);
  });
});

describe('the filter', () => {
  it('combines node, kind and text terms', () => {
    const rows = [...filterRows(model, 'n1 kind:drop AppendEntries')];
    expect(rows.length).toBeGreaterThan(10);
    const { kind, node, peer } = model.data.rows;
    for (const row of rows) {
      expect(kind[row]).toBe(Kind.DROP);
      expect([node[row], peer[row]]).toContain(0);
      expect(model.describe(row)).toContain('AppendEntries');
    }
  });
});

describe('outages', () => {
  it('of a killed leader last from the crash to the restart', () => {
    const run = collectScenario('raft/leader-killed');
    const [episode] = findOutages(run.open.model).filter(({ kind }) => kind === 'down');
    expect(episode).toMatchObject({ reason: 'process-kill' });
    const { kind } = run.data.rows;
    expect([kind[episode!.fromRow], kind[episode!.toRow]]).toEqual([Kind.CRASH, Kind.START]);
  });

  it('include a paused lock client, and both lock holders are shown', () => {
    const run = collectScenario('redlock/kleppmann-gc-pause');
    expect(findOutages(run.open.model).map(({ kind }) => kind)).toContain('paused');
    const holders = run.open.model.names.filter((_, node) =>
      run.open.states.segments(node).some(({ look }) => look.role === 'holder'),
    );
    expect(holders).toEqual(['c1', 'c2']);
  });
});

describe('metrics', () => {
  it('count every operation once', () => {
    const run = collectScenario('raft/default-faults');
    const metrics = computeMetrics(run.open.model);
    const seconds = metrics.binUs / 1_000_000;
    const counted = [metrics.ok, metrics.fail, metrics.unknown].flat().reduce((a, b) => a + b, 0);
    expect(counted * seconds).toBeCloseTo(run.data.head.operations.length, 3);
    expect(metrics.leadingRoles.map(({ role }) => role)).toEqual(['leader']);
    expect(Math.max(...metrics.leadingRoles[0]!.values)).toBe(2);
    expect(Math.min(...metrics.inFlight)).toBeGreaterThanOrEqual(0);
  });

  it('measure the staleness of a read', () => {
    const { operations } = model.data.head;
    const ageUs = operations[3]!.invokeUs! - operations[2]!.completeUs!;
    expect([operations[3]!.staleUs, operations[1]!.staleUs]).toEqual([ageUs, 0]);
    expect(Math.max(...computeMetrics(model).staleness.map(Number))).toBeCloseTo(ageUs / 1_000, 6);
  });

  it('bin the per-node series that a protocol recorded', () => {
    const { data } = collectScenario('raft/leader-read-local');
    const { binUs } = computeMetrics(new OpenRun(data).model);
    const points = [
      [2 * binUs, 7_000],
      [4 * binUs + 1, 0],
    ] as const;
    const series = [{ name: 'behind', unit: 'us', nodes: [{ node: 1, points }] }] as const;
    const open = new OpenRun({ ...data, head: { ...data.head, series } });
    const [measured] = computeMetrics(open.model).series;
    expect(measured!.name).toBe('behind, ms');
    expect(measured!.nodes[0]!.name).toBe(data.head.nodes[1]!.name);
    expect(measured!.nodes[0]!.values.slice(0, 6)).toEqual([null, null, 7, 7, 7, 0]);
  });
});

describe('two runs side by side', () => {
  it('are realigned after they differ', () => {
    const other = collectScenario('raft/showcase', '2').open.model;
    const pairs = alignRuns(model, other, [0, 0], 0, 50);
    const rows = Array.from({ length: 50 }, (_, row) => row);
    expect(pairs.map(({ left }) => left).filter((row) => row >= 0)).toEqual(rows);
    expect(pairs.map(({ right }) => right).filter((row) => row >= 0)).toEqual(rows);
    expect(pairs.some(({ left, right, same }) => same && left !== right)).toBe(true);
  });

  it('match row by row if they are the same run', () => {
    const pairs = alignRuns(model, model, [-1, -1], 5, 10);
    expect(pairs.every(({ left, right, same }) => same && left === right)).toBe(true);
  });
});
