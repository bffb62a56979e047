import { expect, it } from 'vitest';

import { compileScenario, PROTOCOLS, runScenario } from '../../../src/scenario/index.ts';
import { excusedOf, violatedOf } from '../run-text.ts';

/** Another application fills the memory of each server at 500 ms. */
function run(config: object, faults: readonly object[], keys = {}) {
  const neighbour = { neighbourWrites: '500ms', neighbourValue: '4kb', neighbourTtl: '50ms' };
  const scenario = {
    protocol: 'redlock',
    topology: { servers: 4, clients: 1 },
    config: { aof: 'always', ttl: '600ms', maxmemory: '2kb', ...neighbour, ...config },
    duration: '1200ms',
    script: [{ at: '1ms', client: 'c1', do: 'increment' }],
    faults,
    properties: { liveness: 'may-fail' },
    ...keys,
  };
  const compiled = compileScenario(JSON.stringify(scenario), 'full.yaml', PROTOCOLS);
  const result = runScenario(compiled, { seed: '1' });
  return { excused: excusedOf(result), violated: violatedOf(result) };
}

const setBack = (target: string) => [{ at: '501ms', kind: 'clock-step', target, by: '-1h' }];
const ONE_COUNTER = { fence: 'single-node-incr' };

it.each([
  ['the only token counter', ONE_COUNTER, setBack('n1'), ['liveness']],
  ['a server that a quorum can spare', ONE_COUNTER, setBack('n2'), []],
  ['every server', { neighbourTtl: '1h' }, [], ['liveness']],
])('another application keeps %s out of memory', (_, config, faults, excused) => {
  expect(run(config, faults)).toEqual({ excused, violated: [] });
});

it('a memory that is only full at times excuses no lock that stays taken', () => {
  const config = { ttl: '1h', neighbourTtl: '1ms', activeExpiry: '10ms' };
  const faults = [{ when: { mark: 'acquired' }, kind: 'kill', target: 'c1', for: '10ms' }];
  expect(run(config, faults, { liveness: '3s' })).toEqual({ excused: [], violated: ['liveness'] });
});

it('a memory that is full of expired keys excuses nothing', () => {
  expect(run({}, [], { bug: 'expires-when-asked', liveness: '3s' })).toEqual({
    excused: [],
    violated: ['liveness'],
  });
});
