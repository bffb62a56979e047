import { expect, it } from 'vitest';

import { simulate } from '../../../src/services/define/simulate.ts';
import { runToy, toyScenario } from '../../scenario/run-toy.ts';

it('capacity applies to all servers, and per-node settings override it', () => {
  const { capacity } = toyScenario(
    'capacity: { service: 2ms, slots: 3, nodes: { n2: none, c1: { slots: 1, maxWait: 1s } } }',
  );
  const service = { kind: 'constant', us: 2_000 };
  expect(capacity).toEqual({
    n1: { service, slots: 3 },
    c1: { service, slots: 1, maxWaitUs: 1_000_000 },
  });
});

it('a server still processes a request after its client has timed out', () => {
  const lines = ['workload: { mix: { write: 1 }, operations: 1, think: [0ms, 0ms] }'];
  const { operations, stations } = runToy([...lines, 'capacity: { service: 60ms }']).world;
  expect(operations.get('write')).toMatchObject({ ok: 0, info: 2 });
  expect(stations.get(0)!.count.served).toBeGreaterThanOrEqual(2);
});

it('a capacity for an unknown node is rejected', () => {
  const capacity = { nodes: { server: { slots: 1 } } };
  const run = () => simulate({ seed: '1', nodes: { a: () => ({}) }, duration: '1us', capacity });
  expect(run).toThrow('capacity.nodes.server: unknown node "server"');
});
