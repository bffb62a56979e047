import { describe, expect, it } from 'vitest';

import {
  judgeOrder,
  puzzlesOf,
  type OrderVerdict,
  type Puzzle,
} from '../../../src/report/page/model/own-order.ts';
import type { RunData } from '../../../src/report/html/report-data.ts';
import { matchMessage } from '../../message.ts';
import { collected } from './collected-run.ts';

function puzzleOf({ head }: RunData, object: string): Puzzle {
  return puzzlesOf(head.operations, head.model!).find((one) => one.object === object)!;
}

describe('a manual order of a failing history', () => {
  const { data } = collected('raft/showcase');
  const puzzle = puzzleOf(data, 'x');

  it("is valid but incomplete if it is the checker's order", () => {
    const [order] = data.head.orders;
    expect(order!.complete).toBe(false);
    const verdict = judgeOrder(puzzle, order!.order);
    expect(verdict.kind).toBe('incomplete');
    expect(verdict.sentence).toContain('#3 (read x ok -> 1)');
  });

  it('is invalid at the stale read, and the message has the actual value', () => {
    expect(judgeOrder(puzzle, [0, 1, 2, 3])).toMatchObject({
      kind: 'breaks',
      operation: 3,
      sentence: matchMessage('#3', 'x', '-> 1', 2, 1),
    } satisfies Partial<OrderVerdict>);
  });

  it('is invalid if an operation precedes one that completed before it started', () => {
    expect(judgeOrder(puzzle, [0, 1, 3, 2])).toMatchObject({
      kind: 'breaks',
      operation: 3,
      sentence: matchMessage('#3', 'x', '-> 1', '#2', 2),
    } satisfies Partial<OrderVerdict>);
  });

  it('is invalid or incomplete for every permutation', () => {
    for (const order of permutations(puzzle.operations.map(({ index }) => index)))
      expect(judgeOrder(puzzle, order).kind).not.toBe('explains');
  });
});

describe('a manual order of a passing history', () => {
  it("is valid if it is the checker's order", () => {
    for (const [scenario, seed] of [
      ['raft/default-faults', '1'],
      ['raft/leader-read-quorum', '1'],
      ['redlock/redlock-happy', '1'],
    ] as const) {
      const { data } = collected(scenario, seed);
      expect(data.head.orders.length).toBeGreaterThan(0);
      const puzzles = puzzlesOf(data.head.operations, data.head.model!);
      for (const { object, order } of data.head.orders) {
        const puzzle = puzzles.find((one) => one.object === object) ?? puzzles[0]!;
        expect(judgeOrder(puzzle, order), scenario).toMatchObject({ kind: 'explains' });
      }
    }
  });
});

function permutations(items: readonly number[]): number[][] {
  if (items.length <= 1) return [[...items]];
  return items.flatMap((item) =>
    permutations(items.filter((other) => other !== item)).map((rest) => [item, ...rest]),
  );
}
