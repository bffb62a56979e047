import { describe, expect, it } from 'vitest';

import {
  checkOrder,
  buildOrderProblems,
  type OrderVerdict,
  type OrderProblem,
} from '../../src/page/model/manual-order.ts';
import type { RunData } from '../../src/report/html/report-data.ts';
import { matchMessage } from '../message.ts';
import { collectScenario } from './collected-run.ts';

function findProblem({ head }: RunData, object: string): OrderProblem {
  return buildOrderProblems(head.operations, head.model!).find((one) => one.object === object)!;
}

describe('a manual order of a failing history', () => {
  const { data } = collectScenario('raft/showcase');
  const problem = findProblem(data, 'x');

  it("is valid but incomplete if it is the checker's order", () => {
    const [order] = data.head.orders;
    expect(order!.complete).toBe(false);
    const verdict = checkOrder(problem, order!.order);
    expect(verdict.kind).toBe('incomplete');
    expect(verdict.message).toContain('#3 (read x ok -> 10)');
  });

  it('is invalid at the stale read, and the message has the actual value', () => {
    expect(checkOrder(problem, [0, 1, 2, 3])).toMatchObject({
      kind: 'breaks',
      operation: 3,
      message: matchMessage('#3', 'x', '-> 10', 20, 10),
    } satisfies Partial<OrderVerdict>);
  });

  it('is invalid if an operation precedes one that completed before it started', () => {
    expect(checkOrder(problem, [0, 1, 3, 2])).toMatchObject({
      kind: 'breaks',
      operation: 3,
      message: matchMessage('#3', 'x', '-> 10', '#2', 20),
    } satisfies Partial<OrderVerdict>);
  });

  it('is invalid or incomplete for every permutation', () => {
    for (const order of permutations(problem.operations.map(({ index }) => index)))
      expect(checkOrder(problem, order).kind).not.toBe('explains');
  });
});

describe('a manual order of a passing history', () => {
  it("is valid if it is the checker's order", () => {
    for (const [scenario, seed] of [
      ['raft/default-faults', '1'],
      ['raft/leader-read-quorum', '1'],
      ['redlock/redlock-happy', '1'],
    ] as const) {
      const { data } = collectScenario(scenario, seed);
      expect(data.head.orders.length).toBeGreaterThan(0);
      const problems = buildOrderProblems(data.head.operations, data.head.model!);
      for (const { object, order } of data.head.orders) {
        const problem = problems.find((one) => one.object === object) ?? problems[0]!;
        expect(checkOrder(problem, order), scenario).toMatchObject({ kind: 'explains' });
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
