import { expect, it } from 'vitest';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { listUnexpectedVerdicts } from '../../bundled/bundled.ts';

it('a replica that rejoins after a partition does not depose the primary', () => {
  const text = `
name: back
title: back
protocol: replication
topology: { servers: 3, clients: 1 }
duration: 5s
workload: { mix: { write: 1 }, keys: 1, think: [20ms, 20ms] }
faults:
  - { id: cut, at: 500ms, for: 3s, kind: partition, groups: [[n2], [n1, n3, c1]] }
require: { events: [{ mark: primary, times: 1 }] }`;
  const scenario = compileScenario(text, 'back.yaml', PROTOCOLS);
  expect(listUnexpectedVerdicts(scenario, ['1', '2', '3'])).toEqual([]);
});

it("with acknowledge: 1, a replica's copy does not stand in for the primary's", () => {
  const text = `
name: stalled
title: stalled
protocol: replication
topology: { servers: 3, clients: 1 }
duration: 2s
script: [{ id: write, at: 40ms, client: c1, do: write, key: y, value: 24 }]
faults: [{ kind: stalled-disk, target: n1, at: 39ms, for: 48ms }]`;
  const { history } = runScenario(compileScenario(text, 'stalled.yaml', PROTOCOLS), { seed: '1' });
  expect(history.operation(0).status).toBe('ok');
  expect(history.columns.completeTimeUs[0]).toBeGreaterThan(87_000);
});
