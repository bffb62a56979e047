import { expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { HistoryBuilder } from '../../../src/history/history-builder.ts';

type Read = (at: number) => readonly [f: string, input: unknown, output: unknown];

/** The CPU time of the fastest of three checks. */
function measureUs(model: string, read: Read, length: number): number {
  const builder = new HistoryBuilder();
  for (let at = 0; at < length; at++) {
    const [f, input, output] = read(at);
    builder.invoke(0, f, undefined, input);
    builder.complete(0, 'ok', output);
  }
  const history = builder.build();
  const runs = [1, 2, 3].map(() => {
    const before = process.cpuUsage();
    const { verdict } = check(history, { model });
    const { user, system } = process.cpuUsage(before);
    expect(verdict).toBe('holds');
    return user + system;
  });
  return Math.min(...runs);
}

it.each<[string, string, Read]>([
  ['monotonic', 'the same keys', (at) => ['read', null, { a: at, b: at }]],
  ['monotonic', 'new keys in every read', (at) => ['read', null, { a: at, [at]: 1, [at + 1]: 0 }]],
  ['long-fork', 'one group', (at) => ['txn', [['r', 0, null]], [['r', 0, at === 0 ? null : 1]]]],
])('%s takes linear time with %s', (model, _, read) => {
  // With 16 times the reads, quadratic time would take 256 times as long.
  expect(measureUs(model, read, 32_000) / measureUs(model, read, 2_000)).toBeLessThan(80);
});
