import { canonicalJson } from '../../history/canonical-json.ts';
import type { History, Operation } from '../../history/history.ts';
import { PUTS, READS, STORES, TAKES, WRITES } from './core-anomaly.ts';

/** An answer, and the acknowledged change that it contradicts whatever else happened. */
export type PlainPair = readonly [change: number, answer: number];

type Choice = (op: Operation) => boolean;

const text = (value: unknown): string => canonicalJson(value ?? null);

/**
 * Looks for two operations of one object that cannot both have happened as recorded: an overwritten value that was read, an
 * element that was put in and not found. A search may come upon another set first, or end before the smallest one. The answer
 * is one of the `suspects`, a set in which none is impossible by itself.
 */
export function plainPair(
  history: History,
  indices: readonly number[],
  suspects: readonly number[],
  model: string,
): PlainPair | undefined {
  const isSuspect = (op: Operation): boolean => suspects.includes(op.index);
  const operations = indices
    .map((index) => history.operation(index))
    .filter((op) => op.status !== 'fail' && op.output !== false);
  if (STORES.includes(model)) return staleRead(history, operations, isSuspect);
  if (model === 'set' || model === 'log') return missingElement(operations, isSuspect);
  return model === 'queue' || model === 'stack' ? leftIn(operations, model, isSuspect) : undefined;
}

/** Something is certain only of what was answered. */
const isOk = (op: Operation): boolean => op.status === 'ok';

/** A read of a value that had been overwritten before it began, and that nobody could have written again. */
function staleRead(
  history: History,
  operations: readonly Operation[],
  isSuspect: Choice,
): PlainPair | undefined {
  const { initial, nilRead } = history.dialect;
  if (operations.some(({ f }) => f === 'append' || f === 'txn')) return undefined;
  const swap = (op: Operation, part: 0 | 1): unknown =>
    Array.isArray(op.input) ? (op.input as unknown[])[part] : undefined;
  const changes = operations.filter(({ f }) => f === 'cas' || WRITES.includes(f));
  const lastWrite = new Map([[text(initial), -1]]);
  for (const op of changes) {
    const value = text(op.f === 'cas' ? swap(op, 1) : op.f === 'delete' ? null : op.input);
    lastWrite.set(value, Math.max(lastWrite.get(value) ?? -1, op.complete));
  }
  // Who compared with a value that was never there is impossible without any other.
  const overwriting = latestBegun(
    changes.filter((op) => op.f !== 'cas' || lastWrite.has(text(swap(op, 0)))),
  );
  for (const op of operations.filter(isSuspect)) {
    const seen = op.f === 'cas' ? swap(op, 0) : op.output;
    const tells =
      op.f === 'cas' || (READS.includes(op.f) && !(seen === null && nilRead === 'unknown'));
    const written = lastWrite.get(text(seen));
    const change = overwriting(op.invoke);
    if (!isOk(op) || !tells || written === undefined || change === undefined) continue;
    if (change.invoke > written && change !== op) return [change.index, op.index];
  }
  return undefined;
}

/** Of the changes that had ended at a moment, the one that began last. */
function latestBegun(changes: readonly Operation[]): (moment: number) => Operation | undefined {
  const ended = changes.filter(isOk).sort((a, b) => a.complete - b.complete);
  const latest: Operation[] = [];
  for (const op of ended) {
    const last = latest.at(-1);
    latest.push(last !== undefined && last.invoke > op.invoke ? last : op);
  }
  return (moment) => {
    let [low, high] = [0, ended.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (ended[middle]!.complete < moment) low = middle + 1;
      else high = middle;
    }
    return latest[low - 1];
  };
}

/** A read without an element that had been put there, and that nobody had begun to take away. */
function missingElement(
  operations: readonly Operation[],
  isSuspect: Choice,
): PlainPair | undefined {
  const removed = new Set(
    operations.filter(({ f }) => f === 'remove' || f === 'delete').map(({ input }) => text(input)),
  );
  const puts = operations.filter(
    (op) => isOk(op) && (op.f === 'append' || PUTS.includes(op.f)) && !removed.has(text(op.input)),
  );
  for (const read of operations.filter(isSuspect)) {
    if (!isOk(read) || !READS.includes(read.f) || !Array.isArray(read.output)) continue;
    const shown = new Set((read.output as unknown[]).map(text));
    const missing = puts.find((op) => op.complete < read.invoke && !shown.has(text(op.input)));
    if (missing !== undefined) return [missing.index, read.index];
  }
  return undefined;
}

/** Something was taken out, or nothing found, while an element was in that had to come first. */
function leftIn(
  operations: readonly Operation[],
  model: string,
  isSuspect: Choice,
): PlainPair | undefined {
  const takes = operations.filter(({ f }) => TAKES.includes(f));
  const puts = operations.filter(({ f }) => PUTS.includes(f));
  // Equal elements cannot be told apart.
  const byElement = new Map(puts.map((op) => [text(op.input), op]));
  if (byElement.size < puts.length) return undefined;
  // From then on somebody who got no answer may have taken anything.
  const unsure = Math.min(...takes.filter((op) => !isOk(op)).map(({ invoke }) => invoke));
  const takenFrom = new Map<string, number>();
  for (const { output, invoke } of takes.filter(isOk))
    takenFrom.set(text(output), Math.min(invoke, takenFrom.get(text(output)) ?? Infinity));
  for (const take of takes.filter(isSuspect)) {
    if (!isOk(take) || take.complete > unsure) continue;
    const source = byElement.get(text(take.output));
    if (source === undefined && take.output !== null) continue;
    const other = puts.find(
      (put) =>
        put !== source &&
        isOk(put) &&
        (takenFrom.get(text(put.input)) ?? Infinity) > take.complete &&
        (source === undefined
          ? put.complete < take.invoke
          : model === 'queue'
            ? put.complete < source.invoke
            : source.complete < put.invoke && put.complete < take.invoke),
    );
    if (other !== undefined) return [other.index, take.index];
  }
  return undefined;
}
