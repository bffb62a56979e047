import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';

/**
 * Regression tests. Each seed exposed a bug in our code in one of 20,000 runs of the fault
 * profiles.
 */
const RARE = {
  'a restarted client ignores an event for a connection from before its restart': [
    'zk-faults-rw',
    '3700',
  ],
  'a contender finds its znode although its earlier session has one with the same prefix': [
    'zk-faults-semaphore',
    '3250',
  ],
  'a waiter on a restarted client is notified when it reaches the head of the queue': [
    'zk-faults-semaphore',
    '4173',
  ],
  'a new leader does not resume a session whose close is logged but not applied yet': [
    'zk-faults-rw',
    '1800',
  ],
  'a client requests one retransmission at a time, not one for each retransmitted event': [
    'zk-faults-revoke-unordered',
    '221',
  ],
} as const;

it.each(Object.entries(RARE))('%s', (_title, [name, seed]) => {
  const file = new URL(`../../../../scenarios/zookeeper/${name}.yaml`, import.meta.url);
  const scenario = compileScenario(readFileSync(file, 'utf8'), `${name}.yaml`, PROTOCOLS);
  const { properties } = runScenario(scenario, { seed });
  const bad = properties.filter(({ verdict }) => verdict !== 'holds' && verdict !== 'vacuous');
  expect(bad).toEqual([]);
});
