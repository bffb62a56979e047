import { expect, it } from 'vitest';

import { hasUnexplainedRead } from '../../../../src/checker/consistency/causal/possible-writers.ts';
import { checkMemoryModels } from '../../../../src/checker/consistency/lattice/check-memory-models.ts';
import { check } from '../../../../src/checker/index.ts';
import { parseHistory, type History } from '../../../../src/history/index.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { randomMemory } from '../causal/random-memory.ts';

type Row = readonly [client: number, op: string, key: string, value: unknown];

const toHistory = (rows: readonly Row[]): History =>
  parseHistory(
    rows
      .map(([client, op, key, value], n) =>
        JSON.stringify({ client, op, key, value, start: 2 * n, end: 2 * n + 1 }),
      )
      .join('\n'),
  ).history;

/** Five clients write five values to x. A read is up to `lag` writes behind. */
function listBusyRows(seed: number, lag: number): Row[] {
  const below = (n: number): number => (seed = (seed * 48271) % 2147483647) % n;
  const log = [below(5)];
  const rows: Row[] = [[0, 'write', 'x', log[0]]];
  for (let n = 0; n < 200; n += 1) {
    const client = below(5);
    if (below(2)) rows.push([client, 'write', 'x', log[log.push(below(5)) - 1]]);
    else rows.push([client, 'read', 'x', log[Math.max(0, log.length - 1 - below(lag + 1))]]);
  }
  return rows;
}

const FLIP_FLOP: readonly Row[] = [
  ...[1, 2, 1].map((value): Row => [0, 'write', 'y', value]),
  ...[2, 1, 2].map((value): Row => [1, 'read', 'y', value]),
];

it.each(['sequential', 'causal', 'pram', 'monotonic-reads'] as const)(
  'finds a violation of %s beside a key with repeated values',
  (consistency) => {
    const { verdict, core } = check(toHistory([...listBusyRows(1, 0), ...FLIP_FLOP]), {
      consistency,
    });
    expect(verdict).toBe('violated');
    expect(core).toEqual([201, 202, 203, 204, 205, 206]);
  },
);

it('finds a violation of sequential alone across two quiet keys', () => {
  const buffered = (client: number, own: string, other: string): Row[] => [
    ...[1, 1, 2].map((value): Row => [client, 'write', own, value]),
    [client, 'read', other, 1],
  ];
  const rows = [...listBusyRows(1, 3), ...buffered(0, 'y', 'z'), ...buffered(1, 'z', 'y')];
  expect(check(toHistory(rows), { consistency: 'sequential' }).verdict).toBe('violated');
});

it.each([1, 2])('passes causal if sequential passes, with seed %i', (seed) => {
  expect(check(toHistory(listBusyRows(seed, 3)), { consistency: 'causal' }).verdict).toBe('holds');
});

it('finds an unexplained read only where every reads-from relation is refuted', () => {
  const random = new RandomStream('unexplained reads', 'test');
  const options = { steps: 9, processes: 3, keys: 2, unique: false, cas: 150, optional: 150 };
  const memories = Array.from({ length: 500 }, () => randomMemory(random, options));
  const refuted = memories.filter((memory) => hasUnexplainedRead(memory, Infinity));
  expect(refuted.length).toBeGreaterThan(10);
  expect(
    refuted.filter((memory) => checkMemoryModels(memory, ['CC']).get('CC')!.verdict !== 'violated'),
  ).toEqual([]);
});
