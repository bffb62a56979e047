import { describe, expect, it } from 'vitest';

import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { violatedOf } from '../../run-text.ts';
import { readScenario } from './marks.ts';
import { expectOfSample, listSeeds } from '../../../support/seeds.ts';

const SEEDS = listSeeds(6);

/** Shortens a scenario's liveness bound so that the run ends with operations in progress. */
function endsEarly(name: string, liveness: string): string {
  return readScenario(name)
    .replace(/^liveness: .*$/m, `liveness: ${liveness}`)
    .replace(/^(properties|require):[\s\S]*/m, '');
}

/** Counts the runs that violate each property. */
function violations(text: string): Readonly<Record<string, number>> {
  const scenario = compileScenario(text, 'early.yaml', PROTOCOLS);
  const counts: Record<string, number> = {};
  for (const seed of SEEDS)
    for (const name of violatedOf(runScenario(scenario, { seed: String(seed) })))
      counts[name] = (counts[name] ?? 0) + 1;
  return counts;
}

describe('a run that ends during a handover', () => {
  it.each([
    ['zk-faults-clients', '30ms'],
    ['zk-faults-rw', '100ms'],
    ['zk-faults-semaphore', '50ms'],
    ['zk-faults-impatient', '10ms'],
  ])('reports no lost wakeup or orphan: %s, %s after the faults', (name, liveness) => {
    const found = violations(endsEarly(name, liveness));
    expectOfSample(found['liveness']).toBeGreaterThan(0);
    // The bound is also too short for a restarted server to catch up.
    expect(Object.keys(found).filter((name) => name !== 'logs-converge')).toEqual(['liveness']);
  });
});

describe('a waiter that is never notified', () => {
  it.each([
    'zk-lost-wakeup-race-missed',
    'zk-watches-not-restored',
    'zk-missed-while-away',
    'zk-rw-later-writers',
  ])('is reported if no event is in flight: %s', (name) => {
    const { result } = run(name);
    expect(result).toContain('no-lost-wakeup');
  });

  function run(name: string) {
    const scenario = compileScenario(readScenario(name), `${name}.yaml`, PROTOCOLS);
    return { result: violatedOf(runScenario(scenario, { seed: '1' })) };
  }
});
