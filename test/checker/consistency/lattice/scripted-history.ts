import { HistoryBuilder } from '../../../../src/history/history-builder.ts';
import type { History, Status } from '../../../../src/history/history.ts';

/**
 * Builds a history from a script with one operation per line: `c1 write x 1`, `c2 read x 1` (the
 * value is the result) or `c1 cas x 1 2`, optionally followed by `fail` or `info`. Values are
 * integers or null. Operations run in sequence, except that `c1 begins write x 1` stays open until
 * `c1 ends`.
 */
export function scriptHistory(...lines: readonly string[]): History {
  const builder = new HistoryBuilder();
  const open = new Map<number, { value: unknown; status: Status }>();
  lines.forEach((line, index) => {
    const tokens = line.split(' ');
    const process = Number(tokens.shift()!.slice(1));
    if (tokens[0] === 'ends') {
      const { value, status } = open.get(process)!;
      builder.complete(process, status, value, index * 10 + 5);
      return;
    }
    const begins = tokens[0] === 'begins';
    if (begins) tokens.shift();
    const last = tokens.at(-1)!;
    const status: Status = last === 'fail' || last === 'info' ? last : 'ok';
    if (status !== 'ok') tokens.pop();
    const [f, key, ...values] = tokens as [string, string, ...string[]];
    const numbers = values.map((value) => (value === 'null' ? null : Number(value)));
    const value = f === 'cas' ? numbers : numbers[0];
    builder.invoke(process, f, key, f === 'read' ? null : value, index * 10);
    if (begins) open.set(process, { value, status });
    else builder.complete(process, status, value, index * 10 + 5);
  });
  return builder.build();
}

type MicroOperation = readonly [string, string, unknown];

/**
 * Builds a history of concurrent transactions. One with `after: 0` starts only after transaction 0
 * has completed.
 */
export function transactionHistory(
  ...transactions: readonly {
    readonly steps: readonly MicroOperation[];
    readonly status?: Status;
    readonly after?: number;
  }[]
): History {
  const builder = new HistoryBuilder();
  const ended = new Set<number>();
  const end = (index: number): void => {
    if (ended.has(index)) return;
    ended.add(index);
    builder.complete(index, transactions[index]!.status ?? 'ok', transactions[index]!.steps);
  };
  transactions.forEach(({ steps, after }, index) => {
    if (after !== undefined) end(after);
    builder.invoke(
      index,
      'txn',
      undefined,
      steps.map(([f, key, value]) => [f, key, f === 'r' ? null : value]),
    );
  });
  transactions.forEach((_, index) => {
    end(index);
  });
  return builder.build();
}

/** Returns a history with only the given operations. */
export function subHistory(history: History, operations: readonly number[]): History {
  const builder = new HistoryBuilder();
  const events = operations
    .map((index) => history.operation(index))
    .flatMap((op) => [
      { at: op.invoke, op, ends: false },
      { at: op.status === 'info' ? op.invoke : op.complete, op, ends: true },
    ])
    .sort((a, b) => a.at - b.at);
  for (const { op, ends } of events)
    if (ends) builder.complete(op.process, op.status, op.output, op.completeTimeUs, op.error);
    else builder.invoke(op.process, op.f, op.key, op.input, op.invokeTimeUs);
  return builder.build({ dialect: history.dialect });
}
