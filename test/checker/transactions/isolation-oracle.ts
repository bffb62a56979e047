import type { History } from '../../../src/history/history.ts';
import type { IsolationLevel } from '../../../src/checker/transactions/isolation.ts';

type Step = readonly [f: string, key: number, value: unknown];

interface Txn {
  readonly process: number | string;
  readonly steps: readonly Step[];
  readonly reads: boolean;
  readonly invoke: number;
  readonly complete: number;
}

/**
 * A brute-force oracle for tiny transactional histories, based on operational definitions. It tries
 * all outcomes of unknown transactions, and all serial orders, interleavings of starts and commits,
 * or visibility sets.
 */
export function isolationOracle(history: History, lists: boolean, level: IsolationLevel): boolean {
  const certain: Txn[] = [];
  const unknown: Txn[] = [];
  const failed: Txn[] = [];
  for (const op of history.operations()) {
    const ok = op.status === 'ok';
    const txn = {
      process: op.process,
      steps: (ok ? op.output : op.input) as Step[],
      reads: ok,
      invoke: op.invoke,
      complete: op.complete,
    };
    (ok ? certain : op.status === 'fail' ? failed : unknown).push(txn);
  }
  for (let subset = 0; subset < 1 << unknown.length; subset += 1) {
    const happened = (bit: number): boolean => ((subset >> bit) & 1) === 1;
    const txns = [...certain, ...unknown.filter((_, bit) => happened(bit))];
    const aborted = [...failed, ...unknown.filter((_, bit) => !happened(bit))];
    if (explained(txns, aborted, lists, level)) return true;
  }
  return false;
}

function explained(
  txns: readonly Txn[],
  aborted: readonly Txn[],
  lists: boolean,
  level: IsolationLevel,
): boolean {
  switch (level) {
    case 'read-uncommitted':
      return readUncommitted(txns, aborted, lists);
    case 'read-committed':
      return readCommitted(txns, lists);
    case 'read-atomic':
      return readAtomic(txns, lists);
    case 'repeatable-read':
    case 'serializable':
      return serial(txns, lists, () => false);
    case 'strong-session-serializable':
      return serial(txns, lists, sessionBefore);
    case 'strict-serializable':
      return serial(txns, lists, realBefore);
    case 'snapshot-isolation':
      return snapshots(txns, lists, () => false);
    case 'strong-session-snapshot-isolation':
      return snapshots(txns, lists, sessionBefore);
    case 'strong-snapshot-isolation':
      return snapshots(txns, lists, realBefore);
  }
}

type Before = (a: Txn, b: Txn) => boolean;
const sessionBefore: Before = (a, b) => a.process === b.process && a.invoke < b.invoke;
const realBefore: Before = (a, b) => a.complete < b.invoke;

type State = ReadonlyMap<number, readonly unknown[]>;

/**
 * Runs a transaction on the snapshot `base` and returns its writes, or undefined if a read is
 * wrong. A register is the last element of its list.
 */
function run(txn: Txn, base: State, lists: boolean): Map<number, unknown[]> | undefined {
  const own = new Map<number, unknown[]>();
  for (const [f, key, value] of txn.steps) {
    if (f !== 'r') {
      own.set(key, [...(own.get(key) ?? []), value]);
      continue;
    }
    const seen = [...(base.get(key) ?? []), ...(own.get(key) ?? [])];
    const shown = lists ? seen : (seen.at(-1) ?? null);
    if (txn.reads && JSON.stringify(shown) !== JSON.stringify(value ?? (lists ? [] : null)))
      return undefined;
  }
  return own;
}

const install = (state: State, own: ReadonlyMap<number, unknown[]>): State => {
  const next = new Map(state);
  for (const [key, values] of own) next.set(key, [...(state.get(key) ?? []), ...values]);
  return next;
};

function serial(txns: readonly Txn[], lists: boolean, before: Before): boolean {
  const place = (left: readonly Txn[], state: State): boolean =>
    left.length === 0 ||
    left.some((txn) => {
      if (left.some((other) => other !== txn && before(other, txn))) return false;
      const own = run(txn, state, lists);
      return (
        own !== undefined &&
        place(
          left.filter((other) => other !== txn),
          install(state, own),
        )
      );
    });
  return place(txns, new Map());
}

function snapshots(txns: readonly Txn[], lists: boolean, before: Before): boolean {
  interface Started {
    readonly txn: Txn;
    readonly own: ReadonlyMap<number, unknown[]>;
    readonly conflicts: ReadonlySet<number>;
  }
  const place = (waiting: readonly Txn[], started: readonly Started[], state: State): boolean => {
    if (waiting.length === 0 && started.length === 0) return true;
    const commits = started.some((entry) => {
      // First committer wins: a concurrent transaction that wrote the same key cannot commit
      // afterwards.
      if ([...entry.own.keys()].some((key) => entry.conflicts.has(key))) return false;
      const others = started
        .filter((other) => other !== entry)
        .map((other) => ({
          ...other,
          conflicts: new Set([...other.conflicts, ...entry.own.keys()]),
        }));
      return place(waiting, others, install(state, entry.own));
    });
    if (commits) return true;
    return waiting.some((txn) => {
      const early = (other: Txn): boolean => other !== txn && before(other, txn);
      if (waiting.some(early) || started.some((entry) => early(entry.txn))) return false;
      const own = run(txn, state, lists);
      if (own === undefined) return false;
      return place(
        waiting.filter((other) => other !== txn),
        [...started, { txn, own, conflicts: new Set() }],
        state,
      );
    });
  };
  return place(txns, [], new Map());
}

/**
 * Tries every arbitration order, with each transaction seeing some subset of the earlier ones
 * atomically (Cerone et al., CONCUR 2015).
 */
function readAtomic(txns: readonly Txn[], lists: boolean): boolean {
  const order: Txn[] = [];
  const place = (): boolean => {
    if (order.length === txns.length) return !lists || ownListsFit(order);
    return txns.some((txn) => {
      if (order.includes(txn)) return false;
      const sees = subsets(order).some((visible) => {
        let state: State = new Map();
        for (const other of visible) state = install(state, writesOf(other));
        return run(txn, state, lists) !== undefined;
      });
      if (!sees) return false;
      order.push(txn);
      const found = place();
      order.pop();
      return found;
    });
  };
  return place();
}

/**
 * Checks that every list read is a prefix of the final list, including reads after the
 * transaction's own appends.
 */
function ownListsFit(order: readonly Txn[]): boolean {
  let state: State = new Map();
  for (const txn of order) state = install(state, writesOf(txn));
  return order.every((txn) =>
    txn.steps.every(([f, key, value]) => {
      if (f !== 'r' || !txn.reads) return true;
      const list = (value ?? []) as unknown[];
      return list.every((element, at) => state.get(key)?.[at] === element);
    }),
  );
}

function writesOf(txn: Txn): Map<number, unknown[]> {
  const own = new Map<number, unknown[]>();
  for (const [f, key, value] of txn.steps)
    if (f !== 'r') own.set(key, [...(own.get(key) ?? []), value]);
  return own;
}

function subsets<T>(items: readonly T[]): T[][] {
  return Array.from({ length: 1 << items.length }, (_, set) =>
    items.filter((_item, bit) => (set >> bit) & 1),
  );
}

/** Lists all permutations. */
function orders<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, at) =>
    orders(items.filter((_, other) => other !== at)).map((rest) => [item, ...rest]),
  );
}

/**
 * Adya's PL-1: one order of the transactions is the version order of every key. A read may return
 * any version and may include aborted writes, but never a value that was not written.
 */
function readUncommitted(txns: readonly Txn[], aborted: readonly Txn[], lists: boolean): boolean {
  const wrote = (some: readonly Txn[], key: number, value: unknown): boolean =>
    some.some(({ steps }) => steps.some(([f, k, v]) => f !== 'r' && k === key && v === value));
  return orders(txns).some((order) => {
    let final: State = new Map();
    for (const txn of order) final = install(final, writesOf(txn));
    return order.every((txn) =>
      txn.steps.every(([f, key, value]) => {
        if (f !== 'r' || !txn.reads || value === null) return true;
        if (!lists) return wrote([...txns, ...aborted], key, value);
        const clean = (value as unknown[]).filter(
          (element) => wrote(txns, key, element) || !wrote(aborted, key, element),
        );
        return clean.every((element, at) => final.get(key)?.[at] === element);
      }),
    );
  });
}

/**
 * Adya's PL-2: one order of the transactions matches the version order of every key, and puts each
 * reader after the transaction whose final version it read. Each read may see a different prefix,
 * even one that omits the transaction's own writes, but never its own later writes.
 */
function readCommitted(txns: readonly Txn[], lists: boolean): boolean {
  const order: Txn[] = [];
  const fits = (): boolean => {
    let final: State = new Map();
    for (const txn of order) final = install(final, writesOf(txn));
    return order.every((txn, place) => {
      const earlier = order.slice(0, place).map(writesOf);
      const own: unknown[] = [];
      return txn.steps.every(([f, key, value]) => {
        if (f !== 'r') {
          own.push(`${key} ${String(value)}`);
          return true;
        }
        if (!txn.reads) return true;
        const list = lists ? ((value ?? []) as unknown[]) : value === null ? [] : [value];
        if (lists && !list.every((element, at) => final.get(key)?.[at] === element)) return false;
        if (list.length === 0 || own.includes(`${key} ${String(list.at(-1))}`)) return true;
        return earlier.some((writes) => writes.get(key)?.at(-1) === list.at(-1));
      });
    });
  };
  const place = (): boolean =>
    order.length === txns.length
      ? fits()
      : txns.some((txn) => {
          if (order.includes(txn)) return false;
          order.push(txn);
          const found = place();
          order.pop();
          return found;
        });
  return place();
}
