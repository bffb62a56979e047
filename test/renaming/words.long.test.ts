import { expect, test } from 'vitest';

import { EXPERIMENTS, fuzz, THREE_SEEDS } from './verdicts.ts';
import { sample } from '../support/sample.ts';

const FILE = 'test/renaming/words.sim.js';

// JSON has the stored names of `no-duplicate-side-effects` and `no-hung-requests`.
test.for(
  sample<[string, string, string[]]>([
    ['forgotten-key', 'requests-atomic', EXPERIMENTS],
    ['forgotten-key-refunds', 'requests-atomic', EXPERIMENTS],
    ['unpaid-check', 'requests-linearizable', EXPERIMENTS],
    ['unpaid-check-graphql', 'requests-linearizable', EXPERIMENTS],
    ['unpaid-check-check-out', 'requests-linearizable', EXPERIMENTS],
    ['late-key-retry', 'requests-atomic', EXPERIMENTS],
    ['late-key-retry-refunds', 'requests-atomic', EXPERIMENTS],
    ['late-key-race', 'requests-linearizable', EXPERIMENTS],
    ['late-key-race-check-out', 'requests-linearizable', EXPERIMENTS],
    ['late-key-race-error-field', 'requests-linearizable', EXPERIMENTS],
    ['blind-retry', 'done-once', THREE_SEEDS],
    ['blind-retry-request-id', 'done-once', THREE_SEEDS],
    ['lasting-outage', 'requests-recover', THREE_SEEDS],
    ['lasting-outage-unique', 'requests-recover', THREE_SEEDS],
    ['missing-response', 'requests-end', THREE_SEEDS],
    ['missing-response-http2', 'requests-end', THREE_SEEDS],
  ]),
)('%s fails %s', async ([name, property, search]) => {
  const { exitCode, violated } = await fuzz(`${FILE}:${name}`, search);
  expect(violated).toContain(property);
  expect(exitCode).toBe(1);
});

test.for(['marked-order', 'marked-order-denied'])('%s passes', async (name) => {
  expect(await fuzz(`${FILE}:${name}`, EXPERIMENTS)).toEqual({ exitCode: 0, violated: [] });
});
