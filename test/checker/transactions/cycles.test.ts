import { expect, test } from 'vitest';
import { findCycles } from '../../../src/checker/transactions/cycles.ts';
import {
  NOTHING,
  type Dependency,
  type DependencyType,
} from '../../../src/checker/transactions/dependency.ts';
import type { Transaction } from '../../../src/checker/transactions/transaction.ts';

const dependency = (from: number, to: number, type: DependencyType = 'ww'): Dependency => ({
  from,
  to,
  type,
  key: NOTHING,
  earlier: NOTHING,
  later: NOTHING,
});

/**
 * Finds the cycles among transactions given as [invoke, complete, process]. By default each has its
 * own process.
 */
function cyclesOf(
  times: readonly (readonly [number, number, number?])[],
  edges: readonly Dependency[],
) {
  const transactions = times.map(([invoke, complete, process], operation): Transaction => ({
    operation,
    process: process ?? operation,
    outcome: 'committed',
    steps: [],
    invoke,
    complete,
  }));
  return findCycles({ transactions, auxiliaryNodes: 0, edges });
}
const together = Array.from({ length: 5 }, () => [0, 9] as const);

test('finds a G-nonadjacent cycle even if a shorter G2-item cycle exists', () => {
  const cycles = cyclesOf(together, [
    dependency(0, 1, 'rw'),
    dependency(1, 0, 'rw'),
    dependency(1, 2, 'wr'),
    dependency(2, 3, 'rw'),
    dependency(3, 2, 'rw'),
    dependency(3, 0, 'wr'),
  ]);
  expect(cycles.map(({ name }) => name)).toEqual(['G-nonadjacent', 'G2-item']);
});

test('names a cycle after the weakest order that it needs: none, process or real time', () => {
  const names = (times: Parameters<typeof cyclesOf>[0], ...edges: Dependency[]): string[] =>
    cyclesOf(times, edges).map(({ name }) => name);
  const after = [
    [0, 1],
    [2, 3],
  ] as const;
  expect(names(after, dependency(1, 0, 'rw'))).toEqual(['G-single-realtime']);
  expect(
    names(
      [
        [0, 1, 7],
        [2, 3, 7],
      ],
      dependency(1, 0, 'wr'),
    ),
  ).toEqual(['G1c-process']);
  expect(names(after, dependency(1, 0), dependency(0, 1))).toEqual(['G0']);
  expect(names(together, dependency(1, 0, 'rw'))).toEqual([]);
});

test('reports a stale read as a cycle of two transactions among others', () => {
  const [cycle] = cyclesOf(
    [
      [0, 1],
      [2, 3],
      [4, 5],
      [6, 7],
    ],
    [dependency(1, 2, 'rw'), dependency(3, 0, 'rw')],
  );
  expect(cycle!.name).toBe('G-single-realtime');
  expect(cycle!.aliases).toEqual(['stale-read']);
  expect(cycle!.edges.map(({ from, type }) => [from, type])).toEqual([
    [0, 'realtime'],
    [3, 'rw'],
  ]);
});

test('finds a longer real-time cycle when there is no cycle of two', () => {
  const cycles = cyclesOf(
    [
      [0, 9],
      [0, 1],
      [2, 9],
      [2, 9],
    ],
    [dependency(0, 1, 'wr'), dependency(2, 3, 'wr'), dependency(3, 0, 'rw')],
  );
  expect(cycles.map(({ name }) => name)).toEqual(['G-single-realtime']);
  expect(cycles[0]!.edges.map(({ from }) => from)).toEqual([0, 1, 3]);
});
