import { checkAll, CheckError } from '../../../checker/index.ts';
import { canonicalJson, HistoryBuilder, type History } from '../../../history/index.ts';
import { countLeading, getOrCreate } from '../../../util/index.ts';
import type { ModelData, OperationData } from '../../../report/html/report-data.ts';
import { LEVELS, toConsistency, type Level } from './levels.ts';
import { getWritten, isIncrement } from './reads-from.ts';
import { hasHappened, type Cursor } from '../cursor.ts';

export interface LevelVerdict {
  readonly verdict: 'holds' | 'violated' | 'undecided';
  /** The indexes of the operations in the counterexample. */
  readonly core: readonly number[];
}

const UNDECIDED: LevelVerdict = { verdict: 'undecided', core: [] };
/** The checks run on the page's main thread. */
const BUDGETS = {
  linearizableBudget: { configurations: 100_000 },
  memoryBudget: { saturationWork: 5_000_000, searchStates: 5_000, pairingWork: 50_000 },
};
/** Longer prefixes are too slow to check one by one while a run plays. */
const MAX_SINGLE_CHECK = 200;

/** Checks the part of a history that has happened by a given position. */
export class PrefixVerdicts {
  readonly #operations: readonly OperationData[];
  readonly #model: ModelData;
  /** In the order of completion. A prefix is identified by how many of them it has. */
  readonly #completed: readonly OperationData[];
  readonly #hasUniqueValues: boolean;
  readonly #checked = new Map<string, LevelVerdict>();

  constructor(operations: readonly OperationData[], model: ModelData) {
    this.#operations = operations;
    this.#model = model;
    this.#completed = operations
      .filter(({ complete }) => complete !== null)
      .sort((a, b) => a.complete! - b.complete!);
    this.#hasUniqueValues = hasUniqueValues(operations, model.initial);
  }

  countAt(cursor: Cursor): number {
    return countLeading(this.#completed, ({ completeUs, completeRow }) =>
      hasHappened(cursor, completeUs, completeRow),
    );
  }

  at(level: Level, cursor: Cursor): LevelVerdict {
    const [count, total] = [this.countAt(cursor), this.#completed.length];
    if (count === 0) return UNDECIDED;
    const stronger = LEVELS[LEVELS.indexOf(level) - 1];
    const implied = stronger === undefined ? UNDECIDED : this.at(stronger, cursor);
    if (implied.verdict === 'holds') return implied;
    // Without real time, a later write of the same value can explain a read and undo a violation.
    const isMonotonic = level === 'linearizable' || this.#hasUniqueValues;
    const found = isMonotonic ? this.#search(level, count) : UNDECIDED;
    const mayCheck = count <= MAX_SINGLE_CHECK || count === total;
    return found === UNDECIDED && mayCheck ? this.#check(level, count) : found;
  }

  /** Finds the first prefix that does not pass. All frames probe the same, cached prefixes. */
  #search(level: Level, count: number): LevelVerdict {
    const total = this.#completed.length;
    let [passed, failed] = [0, Infinity];
    while (passed < count && passed + 1 < failed) {
      const probe = failed === Infinity ? Math.min(total, 4 * passed + 16) : (passed + failed) >> 1;
      if (this.#check(level, probe).verdict === 'holds') passed = probe;
      else failed = probe;
    }
    return this.#check(level, count <= passed ? passed : failed);
  }

  #check(level: Level, count: number): LevelVerdict {
    return getOrCreate(this.#checked, `${level} ${count}`, () => {
      const { name, ...dialect } = this.#model;
      const history = buildPrefix(this.#operations, this.#completed[count - 1]!.complete!);
      const options = { ...BUDGETS, model: name, independent: false, only: [toConsistency(level)] };
      try {
        const { verdict, core } = checkAll(history.withDialect(dialect), options).verdicts[0]!;
        return verdict === 'holds' || verdict === 'violated' ? { verdict, core } : UNDECIDED;
      } catch (error) {
        if (error instanceof CheckError) return UNDECIDED;
        throw error;
      }
    });
  }
}

function hasUniqueValues(operations: readonly OperationData[], initial: unknown): boolean {
  const writes = operations.filter((operation) => getWritten(operation) !== undefined);
  const distinct = new Set(
    writes.map((write) => canonicalJson([write.key ?? null, getWritten(write)])),
  );
  for (const { key } of writes) distinct.delete(canonicalJson([key ?? null, initial]));
  return distinct.size === writes.length && !operations.some(isIncrement);
}

/** The operations that are still open at `lastPosition` have an unknown outcome. */
function buildPrefix(operations: readonly OperationData[], lastPosition: number): History {
  const events = operations
    .flatMap((operation) =>
      [operation.invoke, operation.complete ?? Infinity].map((position) => ({
        operation,
        position,
      })),
    )
    .filter(({ position }) => position <= lastPosition)
    .sort((a, b) => a.position - b.position);
  const builder = new HistoryBuilder();
  const indexes = new Map<OperationData, number>();
  for (const { operation, position } of events) {
    const { process, f, key, input, output, status, error, invoke } = operation;
    if (position === invoke) {
      indexes.set(operation, builder.invoke(process, f, key, input));
      builder.detach(indexes.get(operation)!);
    } else {
      builder.attach(indexes.get(operation)!);
      builder.complete(process, status, output, NaN, error);
    }
  }
  return builder.build();
}
