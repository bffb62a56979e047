import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { checkAll } from '../../../../src/checker/consistency/lattice/check-all.ts';
import { HistoryBuilder } from '../../../../src/history/history-builder.ts';
import type { History } from '../../../../src/history/history.ts';
import { matchMessage } from '../../../message.ts';

const RUNS = 40;

type Step = readonly [client: number, f: string, input: unknown, output?: unknown];

function recorded(steps: readonly Step[]): History {
  const builder = new HistoryBuilder();
  for (const [client, f, input, output] of steps) {
    builder.invoke(client, f, undefined, input);
    builder.complete(client, 'ok', output);
  }
  return builder.build();
}
const checkSteps = (steps: readonly Step[], model: string) =>
  checkAll(recorded(steps), { model, only: ['sequential'] }).verdicts[0]!;

/** Generates unrelated puts and takes by two other clients. */
const noise = (put: string, take: string): Step[] =>
  Array.from({ length: 20 }, (_, value): Step[] => [
    [8, put, 100 + value],
    [9, take, null, 100 + value],
  ]).flat();

describe('a violation of sequential consistency has a small counterexample', () => {
  it.each([
    [
      'queue',
      [
        ...noise('enqueue', 'dequeue'),
        [0, 'enqueue', 1],
        [0, 'enqueue', 2],
        [1, 'dequeue', null, 2],
        [1, 'dequeue', null, 1],
      ],
      4,
      matchMessage('Out of order', 'c1', 2, 1),
    ],
    [
      'stack',
      [...noise('push', 'pop'), [0, 'push', 1], [0, 'push', 2], [0, 'pop', null, 1]],
      3,
      matchMessage('Out of order'),
    ],
    [
      'set',
      [
        [0, 'add', 1],
        [0, 'contains', 1, false],
        [1, 'add', 2],
      ],
      2,
      matchMessage('Lost element'),
    ],
  ] as const)('%s', (model, steps, maxSize, expected) => {
    const { verdict, core, reasons, summary } = checkSteps(steps as readonly Step[], model);
    expect(verdict).toBe('violated');
    expect(core.length).toBeGreaterThan(0);
    expect(core.length).toBeLessThanOrEqual(maxSize);
    expect(summary).toEqual(expected);
    expect(reasons.map(({ kind }) => kind)).not.toContain('ended first');
  });

  it('the counterexample and the enqueues of its elements are a violation by themselves', async () => {
    const step = fc.tuple(fc.nat(2), fc.boolean(), fc.nat(5));
    let violated = 0;
    await fc.assert(
      fc.property(fc.array(step, { minLength: 4, maxLength: 9 }), (generated) => {
        const steps = generated.map(([client, puts, value], at): Step =>
          puts ? [client, 'enqueue', at] : [client, 'dequeue', null, value],
        );
        const { verdict, core } = checkSteps(steps, 'queue');
        if (verdict !== 'violated') return;
        violated += 1;
        const found = new Set(core.map((index) => steps[index]![3]));
        const part = steps.filter(
          ([, f, input], index) => core.includes(index) || (f === 'enqueue' && found.has(input)),
        );
        expect(checkSteps(part, 'queue').verdict).toBe('violated');
      }),
      { numRuns: RUNS },
    );
    expect(violated).toBeGreaterThan(RUNS / 8);
  });
});
