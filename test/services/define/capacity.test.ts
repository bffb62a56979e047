import { expect, it } from 'vitest';

import { toCapacityEntry } from '../../../src/scenario/compile/write-values.ts';
import { simulate } from '../../../src/services/define/simulate.ts';
import { runToy, toyScenario } from '../../scenario/run-toy.ts';

const TIMES = [
  'service: { exponential: { mean: 2ms } }',
  'messages: { Request: { list: [1ms, 7ms] }, Answer: none }',
].join(', ');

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

it('a capacity survives a round trip through the scenario notation', () => {
  const written = toyScenario(
    `capacity: { slots: 2, queue: 9, discipline: lifo, maxWait: 20ms, ${TIMES} }`,
  ).capacity!;
  const again = toyScenario(`capacity: ${JSON.stringify(toCapacityEntry(written))}`);
  expect(again.capacity).toEqual(written);
});

it('a server still processes a request after its client has timed out', () => {
  const lines = ['workload: { mix: { write: 1 }, operations: 1, think: [0ms, 0ms] }'];
  const { operations, stations } = runToy([...lines, 'capacity: { service: 60ms }']).world;
  expect(operations.get('write')).toMatchObject({ ok: 0, info: 2 });
  expect(stations.get(0)!.count.served).toBeGreaterThanOrEqual(2);
});

it('a capacity for an unknown node is rejected', () => {
  const capacity = { server: { service: null } };
  const run = () => simulate({ seed: '1', nodes: { a: () => ({}) }, durationUs: 1, capacity });
  expect(run).toThrow('capacity.server: unknown node "server"');
});
