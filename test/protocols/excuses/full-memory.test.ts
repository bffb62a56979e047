import { expect, it } from 'vitest';

import { compileScenario, PROTOCOLS, runScenario } from '../../../src/scenario/index.ts';
import { excusedOf, violatedOf } from '../run-text.ts';

/** Another application fills the memory of each server at 500 ms. */
function run(config: object, faults: readonly object[]) {
  const neighbour = { neighbourWrites: '500ms', neighbourValue: '4kb', neighbourTtl: '50ms' };
  const scenario = {
    protocol: 'redlock',
    topology: { servers: 4, clients: 1 },
    config: { aof: 'always', ttl: '600ms', maxmemory: '2kb', ...neighbour, ...config },
    duration: '1200ms',
    script: [{ at: '1ms', client: 'c1', do: 'increment' }],
    faults,
  };
  const compiled = compileScenario(JSON.stringify(scenario), 'full.yaml', PROTOCOLS);
  const result = runScenario(compiled, { seed: '1' });
  return { excused: excusedOf(result), violated: violatedOf(result) };
}

const setBack = (target: string) => [{ at: '501ms', kind: 'clock-step', target, by: '-1h' }];
const ONE_COUNTER = { fence: 'single-node-incr' };

it.each([
  ['the clock of the only token counter set back', ONE_COUNTER, setBack('n1'), ['liveness'], []],
  ['that of a spare server set back', ONE_COUNTER, setBack('n2'), [], []],
  ['no clock set back', { ...ONE_COUNTER, neighbourTtl: '1h' }, [], [], ['liveness']],
])('a memory that stays full, with %s', (_, config, faults, excused, violated) => {
  expect(run(config, faults)).toEqual({ excused, violated });
});
