// Brute-force definitions that share no code with the checker. They try every commit order, and
// every subset of the transactions whose outcome is unknown.

export type Step = [f: string, key: number, value: unknown];
export type DataType = 'register' | 'list' | 'set';

export interface Plain {
  readonly process: number;
  readonly status: 'ok' | 'fail' | 'info';
  readonly steps: Step[];
  readonly start: number;
  readonly end: number;
}

function listSubsets<T>(items: readonly T[]): T[][] {
  return items.reduce<T[][]>((all, item) => [...all, ...all.map((some) => [...some, item])], [[]]);
}

const precedesInSession = (a: Plain, b: Plain) =>
  a.process === b.process && a.status === 'ok' && a.end < b.start;

function* iterateCommitOrders(all: readonly Plain[]): Generator<Plain[]> {
  function* extend(order: Plain[], left: Plain[]): Generator<Plain[]> {
    if (left.every(({ status }) => status !== 'ok')) yield order;
    for (const next of left)
      if (!left.some((other) => precedesInSession(other, next)))
        yield* extend(
          [...order, next],
          left.filter((other) => other !== next),
        );
  }
  yield* extend(
    [],
    all.filter(({ status }) => status !== 'fail'),
  );
}

/** Runs `transaction` after `visible`, and returns its steps with the results that it would get. */
export function execute(type: DataType, visible: readonly Plain[], transaction: Plain): Step[] {
  const state = new Map<number, number[]>();
  const apply = ([f, key, value]: Step): Step => {
    const values = state.get(key) ?? [];
    if (f === 'contains') {
      const [element] = value as [number];
      return [f, key, [element, values.includes(element)]];
    }
    if (f === 'r' && type === 'register') return [f, key, values.at(-1) ?? null];
    if (f === 'r')
      return [f, key, type === 'set' ? [...new Set(values)].sort((a, b) => a - b) : values];
    state.set(
      key,
      f === 'remove' ? values.filter((old) => old !== value) : [...values, value as number],
    );
    return [f, key, value];
  };
  for (const { steps } of visible) steps.forEach(apply);
  return transaction.steps.map(apply);
}

const explains = (type: DataType, visible: readonly Plain[], transaction: Plain) =>
  transaction.status !== 'ok' ||
  JSON.stringify(execute(type, visible, transaction)) === JSON.stringify(transaction.steps);

export const isSequential = (type: DataType, all: readonly Plain[]) =>
  [...iterateCommitOrders(all)].some((order) =>
    order.every((next, at) => explains(type, order.slice(0, at), next)),
  );

type Pasts = ReadonlyMap<Plain, Plain[]>;

/** Tries every transitive visibility that contains the session order and agrees with a commit order. */
function hasVisibility(
  all: readonly Plain[],
  fits: (visible: Plain[], next: Plain, pasts: Pasts) => boolean,
) {
  const extend = (pasts: Pasts): boolean => {
    const left = all.filter((next) => next.status !== 'fail' && !pasts.has(next));
    if (left.every(({ status }) => status !== 'ok')) return true;
    const closed = listSubsets([...pasts.keys()]).filter((visible) =>
      visible.every((seen) => pasts.get(seen)!.every((earlier) => visible.includes(earlier))),
    );
    return left.some((next) => {
      const session = all.filter((other) => precedesInSession(other, next));
      return closed.some(
        (visible) =>
          session.every((other) => visible.includes(other)) &&
          fits(visible, next, pasts) &&
          extend(new Map(pasts).set(next, visible)),
      );
    });
  };
  return extend(new Map());
}

/** Causal consistency for any data type (Cerone, Bernardi and Gotsman, CONCUR 2015). */
export const isCausal = (type: DataType, all: readonly Plain[]) =>
  hasVisibility(all, (visible, next) => explains(type, visible, next));

/** For single operations on sets: each membership comes from an update that no visible one follows. */
export const isWeaklyCausal = (all: readonly Plain[]) =>
  hasVisibility(all, (visible, { status, steps }, pasts) => {
    const [f, key, result] = steps[0]!;
    const fits = (element: unknown, isPresent: boolean) => {
      const updates = visible.filter(
        ({ steps: [step] }) => step![1] === key && step![2] === element,
      );
      const latest = updates.filter(
        (old) => !updates.some((other) => pasts.get(other)!.includes(old)),
      );
      return latest.length === 0
        ? !isPresent
        : latest.some((update) => (update.steps[0]![0] === 'w') === isPresent);
    };
    if (status !== 'ok' || !Array.isArray(result)) return true;
    if (f === 'contains') return fits(...(result as [number, boolean]));
    const elements = all
      .map((other) => other.steps[0]![2])
      .filter((value) => typeof value === 'number');
    return elements.every((element) => fits(element, result.includes(element)));
  });

/**
 * The Causal axiom of Biswas and Enea, for registers with unique values: if t3 reads x from t1, and
 * t2 writes x and reaches t3 by session order and reads-from, then t2 commits before t1.
 */
export function satisfiesCausalAxiom(all: readonly Plain[]) {
  const lastWrite = (steps: Step[], key: number) =>
    steps.findLast(([f, written]) => f === 'w' && written === key)?.[2];
  const reads: { t1: Plain | null; t3: Plain; key: number }[] = [];
  for (const t3 of all.filter(({ status }) => status === 'ok'))
    for (const [at, [f, key, value]] of t3.steps.entries()) {
      const own = lastWrite(t3.steps.slice(0, at), key);
      if (f !== 'r' || own === value) continue;
      const t1 = value === null ? null : all.find(({ steps }) => lastWrite(steps, key) === value);
      if (own !== undefined || t1 === undefined) return false;
      reads.push({ t1, t3, key });
    }
  const isEdge = (a: Plain, b: Plain) =>
    precedesInSession(a, b) || reads.some(({ t1, t3 }) => t1 === a && t3 === b);
  const reaches = (a: Plain, b: Plain): boolean =>
    isEdge(a, b) || all.some((via) => isEdge(a, via) && reaches(via, b));
  return [...iterateCommitOrders(all)].some((order) => {
    const isBefore = (a: Plain, b: Plain) =>
      order.includes(a) && order.indexOf(a) < order.indexOf(b);
    return (
      reads.every(({ t1, t3 }) => t1 === null || isBefore(t1, t3)) &&
      reads.every(({ t1, t3, key }) =>
        order
          .filter((t2) => t2 !== t1 && lastWrite(t2.steps, key) !== undefined && reaches(t2, t3))
          .every((t2) => t1 !== null && isBefore(t2, t1)),
      )
    );
  });
}
