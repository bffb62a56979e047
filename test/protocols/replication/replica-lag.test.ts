import { describe, expect, it } from 'vitest';

import { Windows } from '../../../src/protocols/replication/primary/windows.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';

describe('replica lag', () => {
  it('grows with each acknowledged write and shrinks when the replica applies it', () => {
    const windows = new Windows([0, 1]);
    windows.shows(0, 1, 10);
    windows.acknowledged(1, 10);
    windows.shows(0, 2, 20);
    windows.acknowledged(2, 20);
    windows.shows(1, 2, 50);
    expect(windows.behind()).toEqual([
      { node: 0, points: [[0, 0]] },
      {
        node: 1,
        points: [
          [0, 0],
          [10, 1],
          [20, 2],
          [50, 0],
        ],
      },
    ]);
  });

  it.each(['primary', 'quorum'])('returns to zero with writes: %s', (writes) => {
    const text = `
name: behind
title: one replica is briefly partitioned
protocol: replication
topology: { servers: 3, clients: 2 }
config: { writes: ${writes} }
duration: 2s
workload: { mix: { write: 1 }, keys: 2, think: [5ms, 10ms] }
faults: [{ id: cut, at: 500ms, kind: isolate, target: n3, for: 500ms }]
`;
    const { world } = runScenario(compileScenario(text, 'behind.yaml', PROTOCOLS), { seed: '1' });
    const [series] = world.series();
    const last = series!.nodes.at(-1)!.points;
    expect(Math.max(...last.map(([, value]) => value))).toBeGreaterThan(5);
    expect(series!.nodes.map(({ points }) => points.at(-1)![1])).toEqual([0, 0, 0]);
  });
});
