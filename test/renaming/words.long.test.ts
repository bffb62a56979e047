import { expect, test } from 'vitest';

import {
  EXPERIMENTS,
  fuzz,
  selectExperiment,
  THREE_SEEDS,
  WITHOUT_EXPERIMENTS,
} from './verdicts.ts';

const FILE = 'test/renaming/words.sim.js';
const FIRST_EXPERIMENT = selectExperiment(1);
const ONE_SEED = ['--seeds', '1', ...WITHOUT_EXPERIMENTS];

// JSON has the stored names of `no-duplicate-side-effects` and `no-hung-requests`.
test.for<[string, string, string[]]>([
  ['late-key-retry-refunds', 'requests-atomic', FIRST_EXPERIMENT],
  ['late-key-race-error-field', 'requests-linearizable', FIRST_EXPERIMENT],
  ['blind-retry-request-id', 'no-duplicate-side-effects', THREE_SEEDS],
  ['lasting-outage-unique', 'requests-recover', ONE_SEED],
  ['missing-response-http2', 'no-hung-requests', ONE_SEED],
])('%s fails %s', async ([name, property, search]) => {
  const { exitCode, violated } = await fuzz(`${FILE}:${name}`, search);
  expect(violated).toContain(property);
  expect(exitCode).toBe(1);
});

test('an order that is marked as denied passes', async () => {
  expect(await fuzz(`${FILE}:marked-order-denied`, EXPERIMENTS)).toEqual({
    exitCode: 0,
    violated: [],
  });
});
