import * as fc from 'fast-check';
import { expect, it } from 'vitest';

import { checkAll } from '../../src/checker/consistency/lattice/check-all.ts';
import type { ModelVerdict } from '../../src/checker/consistency/lattice/model-verdict.ts';
import { HistoryBuilder } from '../../src/history/history-builder.ts';
import { matchMessage } from '../message.ts';

const RUNS = 150;

/**
 * Checks sequential consistency of consecutive operations on a store with lagging replicas.
 * `positions` is the order that the store reports.
 */
function checkSteps(
  steps: readonly { client: number; write?: number | null; read?: number | null }[],
  positions: readonly (number | undefined)[],
): ModelVerdict {
  const builder = new HistoryBuilder();
  for (const [at, { client, write, read }] of steps.entries()) {
    if (write === undefined) {
      builder.invoke(client, 'read', 'x', undefined);
      builder.complete(client, 'ok', read);
    } else {
      builder.invoke(client, 'write', 'x', write);
      builder.complete(client, 'ok');
    }
    const position = positions[at];
    if (position !== undefined) builder.putAt(at, position);
  }
  return checkAll(builder.build(), { model: 'kv', only: ['sequential'] }).verdicts[0]!;
}

const STEPS = [
  { client: 0, write: 1 },
  { client: 0, write: null },
  { client: 0, write: 2 },
  { client: 1, read: null },
  { client: 1, read: 1 },
  { client: 1, read: null },
  { client: 1, read: 2 },
];
const POSITIONS = [1, 2, 3, 0, 1, 2, 3];

it('accepts the order that the store reports if it explains every result', () => {
  expect(checkSteps(STEPS, POSITIONS)).toMatchObject({
    verdict: 'holds',
    procedure: matchMessage(),
    order: [3, 0, 4, 1, 5, 2, 6],
  });
});

it('a reported order never changes the verdict', async () => {
  const value = fc.constantFrom(1, null);
  const step = fc.record({ client: fc.integer({ min: 0, max: 2 }) }).chain(({ client }) =>
    fc.oneof(
      value.map((write) => ({ client, write })),
      value.map((read) => ({ client, read })),
    ),
  );
  const position = fc.option(fc.integer({ min: 0, max: 3 }), { nil: undefined, freq: 40 });
  const byStatedOrder = checkSteps(STEPS, POSITIONS).procedure;
  expect(byStatedOrder).not.toBe(checkSteps(STEPS, []).procedure);
  let proofs = 0;
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(step, position), { minLength: 1, maxLength: 5 }),
      (stated: [{ client: number }, number | undefined][]) => {
        const steps = stated.map(([one]) => one);
        const positions = stated.map(([, at]) => at);
        const { verdict, procedure } = checkSteps(steps, positions);
        if (procedure === byStatedOrder) proofs += 1;
        expect(verdict).toBe(checkSteps(steps, []).verdict);
      },
    ),
    { numRuns: RUNS },
  );
  expect(proofs).toBeGreaterThan(RUNS / 200);
});
