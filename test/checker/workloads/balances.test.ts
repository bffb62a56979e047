import { expect, it } from 'vitest';

import { checkBalances } from '../../../src/checker/workloads/balances.ts';
import { DEFAULT_DIALECT, type Operation } from '../../../src/history/history.ts';
import { drawFrom, randomHistory } from '../oracle/random-histories.ts';

/** Lists the balances that a read may return, from every subset of the changes. */
function listBalances(read: Operation, changes: readonly Operation[]): number[] {
  return changes.reduce(
    (sums, { input, status, invoke, complete }) => {
      const applied = sums.map((sum) => sum + (input as number));
      if (invoke > read.complete) return sums;
      if (complete > read.invoke) return [...sums, ...applied];
      return status === 'ok' ? applied : sums;
    },
    [0],
  );
}

it('finds the first read that no subset of the changes explains', () => {
  let violations = 0;
  for (let seed = 1; seed <= 500; seed++) {
    const draw = drawFrom(seed);
    const request = () => ({
      f: draw(4) === 0 ? 'read' : 'change',
      input: [-3, -1, 2, 2, 5][draw(5)],
      result: () => draw(6) - 1,
      mayFail: true,
    });
    const operations = randomHistory(draw, 9, 5, request, DEFAULT_DIALECT, 3).operations();
    const changes = operations.filter(({ f }) => f === 'change');
    const reads = operations.filter(({ f, status }) => f === 'read' && status === 'ok');
    const wrong = reads.find(
      (read) => !listBalances(read, changes).includes(read.output as number),
    );
    const finding = checkBalances(
      changes.map((operation) => ({
        operation,
        account: 'x',
        delta: operation.input as number,
        settledAt: operation.complete,
      })),
      reads.map((operation) => ({ operation, account: 'x', balance: operation.output as number })),
      () => 0,
    );
    expect(finding?.operations[0], `seed ${seed}`).toBe(wrong?.index);
    if (wrong !== undefined) violations++;
  }
  expect(violations).toBeGreaterThan(50);
  expect(violations).toBeLessThan(450);
});
