import type { Operation } from '../../../../src/history/history.ts';
import {
  endsBefore,
  hasExecution,
  hasOrder,
  isOk,
  listNumbers,
  listOutcomes,
  listSubsets,
  range,
  select,
  spell,
  type Oracle,
} from './oracle.ts';

type Step = readonly [f: string, key: number, value: number | null];

const stepsOf = (value: unknown): readonly Step[] => value as readonly Step[];

/** The writes have one order, and each read sees a prefix of it. */
const longFork: Oracle = {
  model: 'long-fork',
  start(draw) {
    const stored = new Set<number>();
    let written = 0;
    return {
      request() {
        if (written < 3 && draw(written + 2) < 2) {
          const key = written++;
          return { f: 'txn', input: [['w', key, 1]], apply: () => void stored.add(key) };
        }
        const keys = range(written).filter(() => draw(5) > 0);
        return {
          f: 'txn',
          input: [...keys, 9].map((key) => ['r', key, null]),
          apply: () =>
            [...keys, 9].map((key) => [
              'r',
              key,
              key < 9 && (stored.has(key) || draw(4) === 0) && draw(3) > 0 ? 1 : null,
            ]),
        };
      },
    };
  },
  explains(operations) {
    const writes = operations.filter(({ input }) => stepsOf(input)[0]![0] === 'w');
    const reads = operations.filter((op) => isOk(op) && !writes.includes(op));
    const sees = (read: Operation, prefix: readonly Operation[]): boolean =>
      stepsOf(read.output).every(([, key, value]) => {
        const write = prefix.find(({ input }) => stepsOf(input)[0]![1] === key);
        return write === undefined ? value === null : value === 1 && !endsBefore(read, write);
      });
    return listOutcomes(writes).some((effective) =>
      hasOrder(
        effective,
        () => true,
        (order) =>
          reads.every((read) =>
            range(order.length + 1).some((length) => sees(read, order.slice(0, length))),
          ),
      ),
    );
  },
};

/** The writes have one order that respects real time, and each client moves forward through it. */
const causalRegister: Oracle = {
  model: 'causal-register',
  start(draw) {
    const initial = draw(3) === 0 ? 50 : undefined;
    const versions = [initial ?? 0];
    return {
      options: { initial },
      request: (index) =>
        draw(5) < 2
          ? { f: 'write', input: index + 1, apply: () => void versions.push(index + 1) }
          : {
              f: 'read',
              input: null,
              apply: () =>
                spell(
                  draw,
                  draw(20) === 0
                    ? draw(8)
                    : versions.at(draw(2) === 0 ? -1 : draw(versions.length))!,
                ),
            },
    };
  },
  explains: (operations, { initial }) =>
    hasExecution(
      select(operations, 'write'),
      () => true,
      (order) => {
        const versions = [initial ?? 0, ...order.map(({ input }) => input)];
        const reached = new Map<unknown, number>();
        return operations.filter(isOk).every((op) => {
          const version = versions.indexOf(
            Number(op.f === 'write' ? op.input : op.output),
            reached.get(op.process),
          );
          reached.set(op.process, version);
          return version === 0 || (version > 0 && !endsBefore(op, order[version - 1]!));
        });
      },
    ),
};

/**
 * Each row holds its initial value or that of a committed write. An unknown initial value is one
 * that no write had tried.
 */
const dirtyReads: Oracle = {
  model: 'dirty-reads',
  start(draw) {
    const tried = [9];
    return {
      options: draw(2) === 0 ? { initial: 9 } : {},
      request(index) {
        const value = draw(4) === 0 ? draw(3) : index;
        if (draw(2) === 0) return { f: 'write', input: value, apply: () => void tried.push(value) };
        return {
          f: 'read',
          input: null,
          apply: () =>
            range(2).map(() => spell(draw, draw(4) === 0 ? draw(index + 2) : tried.at(-1)!)),
        };
      },
    };
  },
  explains(operations, { initial }) {
    const writes = select(operations, 'write');
    return listOutcomes(writes).some((committed) =>
      select(operations, 'read')
        .filter(isOk)
        .every((read) => {
          const listValues = (ops: readonly Operation[]): unknown[] =>
            ops.filter((op) => !endsBefore(read, op)).map(({ input }) => input);
          const starts =
            initial === undefined
              ? range(10).filter((value) => !listValues(writes).includes(value))
              : [initial];
          return listNumbers(read.output).every((row) =>
            [...starts, ...listValues(committed)].includes(row),
          );
        }),
    );
  },
};

const PARTS = 3;

/**
 * A writer inserts the parts oldest first while the reader looks them up newest first. Tries every
 * interleaving.
 */
const sequential: Oracle = {
  model: 'sequential',
  start(draw) {
    let inserted = 0;
    const lookUp = (part: number): string | null =>
      part < inserted && draw(6) > 0 ? `1_${part}` : null;
    return {
      request: () =>
        draw(3) === 0
          ? { f: 'write', input: 1, apply: () => void (inserted += 1 + draw(PARTS)) }
          : { f: 'read', input: 1, apply: () => [1, range(PARTS).reverse().map(lookUp)] },
    };
  },
  explains(operations) {
    const interleave = (found: readonly unknown[], inserted: number): boolean =>
      found.length === 0 ||
      (inserted < PARTS && interleave(found, inserted + 1)) ||
      ((found[0] !== null) === found.length <= inserted && interleave(found.slice(1), inserted));
    return select(operations, 'read')
      .filter(isOk)
      .every(({ output }) => interleave((output as [number, unknown[]])[1], 0));
  },
};

/** In a serial execution, an insert succeeds only if its key has no row yet. */
const predicateInserts: Oracle = {
  model: 'predicate-inserts',
  start: (draw) => ({
    options: { independent: false },
    request: (index) => ({
      f: 'insert',
      input: [spell(draw, draw(12)), [index, null]],
      apply: () => null,
    }),
  }),
  explains(operations) {
    const keyOf = ({ input }: Operation): number => Number((input as unknown[])[0]);
    return hasExecution(operations, (next, done) => !done.map(keyOf).includes(keyOf(next)));
  },
};

/** Tries every assignment of one of two leaders to each term. */
const leader: Oracle = {
  model: 'leader',
  start: (draw) => ({
    request: () => ({
      f: 'leader',
      input: null,
      apply() {
        const term = draw(3);
        const name = draw(8) === 0 ? null : draw(4) === 0 ? 'a' : 'b';
        return draw(2) === 0
          ? [name, spell(draw, term)]
          : { leader: name, term: spell(draw, term) };
      },
    }),
  }),
  explains: (operations) =>
    listSubsets(range(3)).some((termsOfA) =>
      operations.filter(isOk).every(({ output }) => {
        const [name, term] = Array.isArray(output)
          ? (output as unknown[])
          : Object.values(output as Record<string, unknown>);
        return name === null || name === (termsOfA.includes(Number(term)) ? 'a' : 'b');
      }),
    ),
};

export const STORE_ORACLES: readonly Oracle[] = [
  longFork,
  causalRegister,
  dirtyReads,
  sequential,
  predicateInserts,
  leader,
];
