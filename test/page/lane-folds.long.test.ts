import { describe, expect, it } from 'vitest';

import { placeLabels, type Box } from '../../src/page/layout/place-labels.ts';
import { formatNodeRanges, LaneFolder } from '../../src/page/model/lane-folds.ts';
import { collectScenario, collectScenarioText, type CollectedRun } from './collected-run.ts';

/** Returns the folds of a time range, such as `idle c1–c3`. */
function listFolds({ open }: CollectedRun, fromUs = 0, toUs = Infinity): string[] {
  const { model, states, repeated } = open;
  const folder = new LaneFolder(
    model,
    model.names.map((_, node) => states.segments(node)),
  );
  const [firstRow, endRow] = [model.firstAt(fromUs), model.firstAt(toUs)];
  const listOperations = () =>
    model.data.head.operations.filter(
      ({ invokeRow, completeRow }) => invokeRow < endRow && completeRow >= firstRow,
    );
  return folder
    .fold({ firstRow, endRow, hidden: new Set(), repeated, listOperations })
    .map(({ kind, nodes }) => `${kind} ${formatNodeRanges(nodes, model.names)}`);
}

const collectCluster = (faults: string): CollectedRun =>
  collectScenarioText(`
name: crowd
title: Many clients
protocol: raft
topology: { servers: 5, clients: 10 }
duration: 3s
liveness: none
workload: { mix: { write: 1 }, operations: 1, from: 1s }
faults: [${faults}]`);

describe('lanes', () => {
  it('of many busy clients fold, and those of replicas do not', () => {
    expect(listFolds(collectCluster(''))).toEqual(['clients c3–c10']);
  });

  it('fold while their nodes are idle, except for the leader', () => {
    const [fold, ...others] = listFolds(collectCluster(''), 2_500_000, 2_600_000);
    expect(fold).toMatch(/^idle .*c1–c10$/);
    expect(fold).not.toContain('n1–n5');
    expect(others).toEqual([]);
  });

  it('of a node that a fault hits never fold', () => {
    const run = collectCluster('{ id: gc, kind: pause, target: c7, at: 100ms, for: 50ms }');
    expect(listFolds(run)).toEqual(['clients c3–c6, c8–c10']);
    expect(listFolds(run, 2_500_000, 2_600_000)[0]).toMatch(/c1–c6, c8–c10$/);
  });

  it('of independent servers with the same states fold, and those of the violation never', () => {
    const run = collectScenario('redlock/kleppmann-gc-pause');
    expect(listFolds(run)).toEqual(['alike r1–r5']);
    expect(listFolds(run, 16_000_000, 17_000_000).join()).not.toMatch(/c\d/);
  });
});

describe('labels', () => {
  const bounds = { x: 0, y: 0, width: 100, height: 40 };
  const at = (x: number, y = 0): Box => ({ x, y, width: 30, height: 12 });

  it('yield to those of a higher priority, whatever their order', () => {
    const requests = [
      { kind: 'drop reason', bounds, options: [at(5)] },
      { kind: 'state', bounds, options: [at(10), at(50)] },
      { kind: 'fault', bounds, options: [at(0)] },
    ] as const;
    expect(placeLabels(requests, [])).toEqual([at(0), at(50)]);
  });

  it('stay within their bounds and off the symbols', () => {
    const options = [at(80), at(0, 35), at(0), at(40)];
    expect(placeLabels([{ kind: 'state', bounds, options }], [at(5, 5)])).toEqual([at(40)]);
  });
});
