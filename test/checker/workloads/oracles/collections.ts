import type { Operation } from '../../../../src/history/history.ts';
import {
  corrupt,
  endsBefore,
  hasExecution,
  isFinalRead,
  isOk,
  listNumbers,
  listOutcomes,
  range,
  select,
  spell,
  type Draw,
  type Oracle,
  type System,
} from './oracle.ts';

/** A growing list. Values may repeat, and the list may start with an element. */
function startList(draw: Draw, write: string, read: string): System {
  const initial = draw(4) === 0 ? [7] : undefined;
  const stored = [...(initial ?? [])];
  return {
    options: { initial },
    request(index) {
      const value = draw(5) === 0 ? draw(3) : index;
      if (draw(2) === 0) return { f: write, input: value, apply: () => void stored.push(value) };
      return {
        f: read,
        input: null,
        apply: () => corrupt(draw, stored, 3).map((one) => spell(draw, one)),
      };
    },
  };
}

const shows = (read: Operation, value: number): boolean => listNumbers(read.output).includes(value);
const wasAdded = (done: readonly Operation[], f: string, value: number): boolean =>
  select(done, f).some(({ input }) => input === value);

/**
 * The oracle for a grow-only set. Any read may come from a stale replica, except the one that
 * starts last and the final ones. Each element replicates independently.
 */
function growingSet(model: string, add: string): Oracle {
  return {
    model,
    start: (draw) => startList(draw, add, 'read'),
    explains(operations, { initial }) {
      const reads = select(operations, 'read').filter(isOk);
      return range(8).every((value) =>
        hasExecution(
          [...reads, ...select(operations, add).filter(({ input }) => input === value)],
          (next, done) => {
            if (next.f === add) return true;
            const isStored = listNumbers(initial).includes(value) || wasAdded(done, add, value);
            const isFresh = next === reads.at(-1) || isFinalRead(operations, next, add);
            return shows(next, value) ? isStored : !isStored || !isFresh;
          },
        ),
      );
    },
  };
}

/** A read may be stale, but it returns some state that the list had before the read ended. */
const causalReverse: Oracle = {
  model: 'causal-reverse',
  start: (draw) => startList(draw, 'write', 'read'),
  explains: (operations, { initial }) =>
    select(operations, 'read')
      .filter(isOk)
      .every((read) =>
        hasExecution(
          select(operations, 'write'),
          () => true,
          (order) =>
            range(order.length + 1).some((length) => {
              const prefix = order.slice(0, length);
              const state = [...listNumbers(initial), ...prefix.map(({ input }) => input)];
              return (
                !prefix.some((write) => endsBefore(read, write)) &&
                range(8).every((value) => shows(read, value) === state.includes(value))
              );
            }),
        ),
      ),
};

/**
 * Each value is a linearizable flag. It no longer changes once strong reads begin after the last
 * write.
 */
const strongReads: Oracle = {
  model: 'strong-reads',
  start(draw) {
    const list = startList(draw, 'write', 'strong-read');
    return {
      ...list,
      request(index, client) {
        if (index === 0 || draw(8) > 0) return list.request(index, client);
        const value = draw(index);
        return { f: 'read', input: value, apply: () => value };
      },
    };
  },
  explains(operations, { initial }) {
    const writes = select(operations, 'write').filter(({ status }) => status !== 'fail');
    const strong = select(operations, 'strong-read').filter(isOk);
    const final = strong.filter((read) =>
      writes.every((write) => (isOk(write) ? write.complete : write.invoke) < read.invoke),
    );
    return range(8).every((value) => {
      const own = [...writes, ...select(operations, 'read').filter(isOk)].filter(
        ({ input }) => input === value,
      );
      return (
        new Set(final.map((read) => shows(read, value))).size < 2 &&
        hasExecution([...own, ...strong], (next, done) => {
          const isStored = listNumbers(initial).includes(value) || wasAdded(done, 'write', value);
          return next.f === 'write' || isStored === (next.f === 'read' || shows(next, value));
        })
      );
    });
  },
};

/** One copy of a value in a queue. `put` is undefined for a copy of the initial state. */
interface Copy {
  readonly value: number;
  readonly put?: Operation;
}

/**
 * The oracle for a queue. It matches each returned value with an enqueued copy. Every copy enqueued
 * before the queue was last emptied must be matched.
 */
function queue(model: string, once: boolean): Oracle {
  return {
    model,
    start(draw) {
      const initial = draw(4) === 0 ? [1] : undefined;
      const stored = [...(initial ?? [])];
      const take = (count: number): unknown[] =>
        corrupt(draw, stored.splice(0, count), 4).map((value) => spell(draw, value));
      return {
        options: { initial },
        request(index) {
          const value = draw(2) === 0 ? draw(2) : index;
          if (draw(2) === 0)
            return { f: 'enqueue', input: value, apply: () => void stored.push(value) };
          if (draw(2) === 0) return { f: 'drain', input: null, apply: () => take(stored.length) };
          return {
            f: 'dequeue',
            input: null,
            apply: () => (draw(5) === 0 ? stored[0] : take(1)[0]) ?? null,
          };
        },
      };
    },
    explains(operations, { initial }) {
      const takers = operations.filter(({ f }) => f !== 'enqueue');
      const last = takers.findLast((op) => isOk(op) && (op.f === 'drain' || op.output === null));
      const returned = takers
        .filter((op) => isOk(op) && op.output !== null)
        .flatMap((op) => listNumbers([op.output].flat()).map((value) => ({ op, value })));
      const silent = takers.filter(
        (op) => op.status === 'info' && last !== undefined && !endsBefore(last, op),
      );
      const capacity = select(silent, 'drain').length > 0 ? Infinity : silent.length;
      const isDue = ({ put }: Copy): boolean =>
        last !== undefined && (put === undefined || endsBefore(put, last));
      const assign = (copies: readonly Copy[], taken: readonly Copy[]): boolean => {
        const next = returned[taken.length];
        if (next === undefined)
          return copies.filter((copy) => isDue(copy) && !taken.includes(copy)).length <= capacity;
        return copies.some(
          (copy) =>
            copy.value === next.value &&
            !(copy.put !== undefined && endsBefore(next.op, copy.put)) &&
            !(once && taken.includes(copy)) &&
            assign(copies, [...taken, copy]),
        );
      };
      return listOutcomes(select(operations, 'enqueue')).some((puts) =>
        assign(
          [
            ...listNumbers(initial).map((value) => ({ value })),
            ...puts.map((put) => ({ value: Number(put.input), put })),
          ],
          [],
        ),
      );
    },
  };
}

export const COLLECTION_ORACLES: readonly Oracle[] = [
  growingSet('set-full', 'add'),
  growingSet('broadcast', 'broadcast'),
  causalReverse,
  strongReads,
  queue('total-queue', true),
  queue('at-least-once-queue', false),
];
