// Finds the operation of a counterexample that saw a wrong value, and the write that it missed.

import type { History, Operation } from '../../history/index.ts';

export interface WrongValue {
  /** The operation that saw it, if the counterexample singles one out. */
  readonly observer: Operation | undefined;
  /** An acknowledged write that the observer did not see. */
  readonly missed: Operation | undefined;
  /** The write that the observer saw instead. */
  readonly seen: Operation | undefined;
  /** The writes whose values are worth following, the missed one first. */
  readonly writes: readonly Operation[];
}

/** A longer counterexample, such as that of a counter, is about a sum and not about one write. */
export const MAX_WITNESS = 8;
const MAX_WRITES = 2;

/** @guess Chooses the steps to show. */
export function findWrongValue(history: History, indexes: readonly number[]): WrongValue {
  const witness = indexes.map((index) => history.operation(index));
  const observers = witness.filter(({ f, status }) => f !== 'write' && status !== 'info');
  const all = history.operations().filter(({ f }) => f !== 'read');
  const listWrites = ({ key }: Operation): Operation[] => all.filter((one) => one.key === key);
  const findStale = (
    since: 'invoke' | 'complete',
  ): readonly [Operation, Operation | undefined] | undefined =>
    observers
      .map((one) => [one, findMissed(one, listWrites(one), witness, since)] as const)
      .find(([, write]) => write !== undefined);
  // If two writes are concurrent, the one that completed later is probably the newer one.
  const stale = findStale('invoke') ?? findStale('complete');
  const reads = observers.filter(({ f }) => f === 'read' || f === 'cas');
  const [observer, missed] = stale ?? [reads.length === 1 ? reads[0] : undefined, undefined];
  const seen = reads.flatMap((read) =>
    all.filter((write) => getWritten(write) === getSeen(read) && write.invoke < read.complete),
  );
  const cited =
    witness.length > MAX_WITNESS ? [] : witness.filter(({ f }) => f !== 'read').reverse();
  // A failed cas shows no value, but it should have seen the latest write.
  const latest =
    observer?.status === 'fail'
      ? listWrites(observer)
          .filter(({ status, complete }) => status === 'ok' && complete < observer.invoke)
          .slice(-1)
      : [];
  const writes = missed === undefined ? new Set([...latest, ...cited, ...seen]) : [missed];
  const source = observer && all.findLast((write) => getWritten(write) === getSeen(observer));
  return { observer, missed, seen: source, writes: [...writes].slice(0, MAX_WRITES) };
}

export function getWritten({ f, input }: Operation): unknown {
  return f === 'cas' && Array.isArray(input) ? input[1] : input;
}

function getSeen({ f, input, output, status }: Operation): unknown {
  if (status !== 'ok') return undefined;
  return f === 'cas' && Array.isArray(input) ? input[0] : f === 'read' ? output : undefined;
}

function findMissed(
  observer: Operation,
  writes: readonly Operation[],
  witness: readonly Operation[],
  since: 'invoke' | 'complete',
): Operation | undefined {
  const seen = getSeen(observer);
  const before = writes.filter(
    ({ status, complete }) => status === 'ok' && complete < observer.invoke,
  );
  if (Array.isArray(seen))
    return before.find(
      (write) => witness.some(({ index }) => index === write.index) && !seen.includes(write.input),
    );
  if (seen === undefined) return undefined;
  const sources = writes.filter(
    (write) =>
      (getWritten(write) ?? null) === seen &&
      write.invoke < observer.complete &&
      write.status !== 'fail',
  );
  if (sources.length === 0 && seen !== null) return undefined;
  return before.findLast(
    (write) =>
      ['write', 'cas', 'delete'].includes(write.f) &&
      (getWritten(write) ?? null) !== seen &&
      (since === 'invoke' || witness.some(({ index }) => index === write.index)) &&
      sources.every(({ complete }) => complete < write[since]),
  );
}
