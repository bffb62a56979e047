import { expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { HistoryBuilder } from '../../../src/history/history-builder.ts';

type Read = (at: number) => readonly [f: string, input: unknown, output: unknown];

const TOTAL_READS = 32_000;

/** The CPU time that checking `TOTAL_READS` reads takes, split into `parts` histories. */
function measureUs(model: string, read: Read, parts: number): number {
  const histories = Array.from({ length: parts }, () => {
    const builder = new HistoryBuilder();
    for (let at = 0; at < TOTAL_READS / parts; at++) {
      const [f, input, output] = read(at);
      builder.invoke(0, f, undefined, input);
      builder.complete(0, 'ok', output);
    }
    return builder.build();
  });
  const before = process.cpuUsage();
  const verdicts = histories.map((history) => check(history, { model }).verdict);
  const { user, system } = process.cpuUsage(before);
  expect(new Set(verdicts)).toEqual(new Set(['holds']));
  return user + system;
}

it.each<[string, string, Read]>([
  ['monotonic', 'the same keys', (at) => ['read', null, { a: at, b: at }]],
  ['monotonic', 'new keys in every read', (at) => ['read', null, { a: at, [at]: 1, [at + 1]: 0 }]],
  ['long-fork', 'one group', (at) => ['txn', [['r', 0, null]], [['r', 0, at === 0 ? null : 1]]]],
])('%s takes linear time with %s', (model, _, read) => {
  // Both sides check the same number of reads, so that neither is too short to measure. The ratio
  // approaches 128 for quadratic time, and is 1 to 4 for linear time on a busy machine.
  expect(measureUs(model, read, 1) / measureUs(model, read, 128)).toBeLessThan(16);
});
