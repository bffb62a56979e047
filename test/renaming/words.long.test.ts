import { expect, test } from 'vitest';

import { EXPERIMENTS, fuzz, selectExperiment, THREE_SEEDS } from './verdicts.ts';

const FILE = 'test/renaming/words.sim.js';
const FIRST_EXPERIMENT = selectExperiment(1);

// JSON has the stored names of `no-duplicate-side-effects` and `no-hung-requests`.
test.for<[string, string, string[]]>([
  ['forgotten-key', 'requests-atomic', FIRST_EXPERIMENT],
  ['forgotten-key-refunds', 'requests-atomic', FIRST_EXPERIMENT],
  ['unpaid-check', 'requests-linearizable', FIRST_EXPERIMENT],
  ['unpaid-check-graphql', 'requests-linearizable', FIRST_EXPERIMENT],
  ['unpaid-check-check-out', 'requests-linearizable', FIRST_EXPERIMENT],
  ['late-key-retry', 'requests-atomic', FIRST_EXPERIMENT],
  ['late-key-retry-refunds', 'requests-atomic', FIRST_EXPERIMENT],
  ['late-key-race', 'requests-linearizable', FIRST_EXPERIMENT],
  ['late-key-race-check-out', 'requests-linearizable', FIRST_EXPERIMENT],
  ['late-key-race-error-field', 'requests-linearizable', FIRST_EXPERIMENT],
  ['blind-retry', 'no-duplicate-side-effects', THREE_SEEDS],
  ['blind-retry-request-id', 'no-duplicate-side-effects', THREE_SEEDS],
  ['lasting-outage', 'requests-recover', THREE_SEEDS],
  ['lasting-outage-unique', 'requests-recover', THREE_SEEDS],
  ['missing-response', 'no-hung-requests', THREE_SEEDS],
  ['missing-response-http2', 'no-hung-requests', THREE_SEEDS],
])('%s fails %s', async ([name, property, search]) => {
  const { exitCode, violated } = await fuzz(`${FILE}:${name}`, search);
  expect(violated).toContain(property);
  expect(exitCode).toBe(1);
});

test.for(['marked-order', 'marked-order-denied'])('%s passes', async (name) => {
  expect(await fuzz(`${FILE}:${name}`, EXPERIMENTS)).toEqual({ exitCode: 0, violated: [] });
});
