import {
  ABSENT,
  APPEND_STEP,
  decodeFunction,
  FAIL,
  getPrecedesFrom,
  HistoryError,
  INFO,
  LIST_FLAG,
  NEVER,
  NULL_VALUE,
  OK,
  READ_STEP,
  STEP_LENGTH,
  WRITE_STEP,
  type History,
  type Step,
} from '../../history/index.ts';

/** One micro-operation of a transaction. Keys and values are codes of the history's value table. */
export type MicroOperation =
  | { readonly f: 'append' | 'write'; readonly key: number; readonly value: number }
  | { readonly f: 'read'; readonly key: number; readonly value: number | Int32Array };

/**
 * The outcome of a transaction. If it is unknown, the transaction may have committed and its reads
 * have no results.
 */
type Outcome = 'committed' | 'aborted' | 'unknown';

export interface Transaction {
  /** Index of the operation in the history. */
  readonly operation: number;
  readonly process: number;
  readonly outcome: Outcome;
  readonly steps: readonly MicroOperation[];
  /**
   * Positions in the history's total order of events; `complete` is NEVER for an unknown outcome.
   */
  readonly invoke: number;
  readonly complete: number;
  /** It precedes whatever its client invokes from this position on. NEVER unless it committed. */
  readonly precedesFrom: number;
}

export type ParsedTransactions =
  | {
      readonly kind: 'list-append' | 'rw-register';
      readonly transactions: readonly Transaction[];
    }
  | { readonly kind: 'not transactions'; readonly reason: string };

/** Maps each accepted micro-operation name to the short name that the packed form uses. */
const SHORT_NAMES: ReadonlyMap<string, string> = new Map([
  ['append', 'append'],
  ['w', 'w'],
  ['write', 'w'],
  ['r', 'r'],
  ['read', 'r'],
]);
const EMPTY_LIST = new Int32Array(0);

/**
 * Parses a history of `txn` operations. Each value is a list of `[function, key, value]`, where the
 * function is append, r/read or w/write. In a list-append history, reads return lists and null
 * means the empty list.
 * @throws HistoryError if a micro-operation has another shape.
 */
export function parseTransactions(history: History): ParsedTransactions {
  const { columns } = history;
  const unsupported = columns.f.findIndex((f) => !isTransaction(columns.functions[f]!));
  if (unsupported >= 0)
    return {
      kind: 'not transactions',
      reason: `operation "${columns.functions[columns.f[unsupported]!]!}" (#${unsupported}) is not a txn`,
    };
  const packed = new Int32Array(history.length);
  let appends = -1;
  let writes = -1;
  let readsList = false;
  for (let index = 0; index < history.length; index += 1) {
    packed[index] = findPackedSteps(history, index);
    const steps = history.values.transactions.steps.at(packed[index]!);
    for (let at = 0; at < steps.length; at += STEP_LENGTH) {
      const f = decodeFunction(steps[at]!);
      if (f === APPEND_STEP) appends = index;
      else if (f === WRITE_STEP) writes = index;
      else if (steps[at]! >= LIST_FLAG) readsList = true;
    }
  }
  if (appends >= 0 && writes >= 0)
    return {
      kind: 'not transactions',
      reason:
        `#${appends} appends and #${writes} writes, but a history must be either list-append or rw-register; ` +
        'record a workload that only appends, or one that only writes',
    };
  const lists = appends >= 0 || (writes < 0 && readsList);
  const transactions = Array.from(packed, (id, index): Transaction => {
    const status = columns.status[index]!;
    const outcome = status === FAIL ? 'aborted' : status === INFO ? 'unknown' : 'committed';
    return {
      operation: index,
      process: columns.process[index]!,
      outcome,
      steps: unpackMicroOperations(history, index, id, lists, outcome),
      invoke: columns.invoke[index]!,
      complete: status === INFO ? NEVER : columns.complete[index]!,
      precedesFrom: status === FAIL ? NEVER : getPrecedesFrom(columns, index),
    };
  });
  return { kind: lists ? 'list-append' : 'rw-register', transactions };
}

/** Whether the keys are sets: every write is one element, and every read a collection or null. */
export function hasSetValues({ values, dialect }: History, all: readonly Transaction[]): boolean {
  const initial = values.intern(dialect.initial);
  let readsCollection = false;
  for (const { steps } of all)
    for (const { f, value } of steps) {
      if (f === 'append' || typeof value !== 'number') return false;
      if (f === 'read' && (value === NULL_VALUE || value === initial)) continue;
      if (Array.isArray(values.decode(value)) !== (f === 'read')) return false;
      readsCollection ||= f === 'read';
    }
  return readsCollection;
}

/** Some Jepsen histories omit `:f`, so an empty name also counts as a transaction. */
const isTransaction = (name: string): boolean => name === 'txn' || name === '';

/**
 * Returns the ID of an operation's packed micro-operations, from its result or, if it has none,
 * from its argument.
 */
function findPackedSteps(history: History, index: number): number {
  const { columns, values } = history;
  const ok = columns.status[index] === OK;
  const result = ok ? columns.output[index]! : ABSENT;
  if (result !== ABSENT && result !== NULL_VALUE) return packTransaction(history, index, result);
  const request = packTransaction(history, index, columns.input[index]!);
  const isRead = (f: number, at: number): boolean =>
    at % STEP_LENGTH === 0 && decodeFunction(f) === READ_STEP;
  // A write-only transaction needs no result. A successful read without one is an error, which
  // packTransaction() throws.
  return ok && values.transactions.steps.at(request).some(isRead)
    ? packTransaction(history, index, result)
    : request;
}

/**
 * Returns the packed ID of a transaction. The common spelling was packed during recording, and any
 * other is packed here.
 */
function packTransaction(history: History, index: number, code: number): number {
  const { values } = history;
  const known = values.packedNumber(code);
  if (known !== undefined) return known;
  const value = values.decode(code);
  if (!Array.isArray(value))
    throw shapeError(
      history,
      index,
      value === undefined ? 'no value' : `the value ${JSON.stringify(value)}`,
    );
  const steps = value.map((step: unknown): Step => {
    const f = Array.isArray(step)
      ? SHORT_NAMES.get(String(step[0]).replace(/^:/, '').toLowerCase())
      : undefined;
    if (!Array.isArray(step) || f === undefined || step.length < 2)
      throw shapeError(history, index, `the invalid micro-operation ${JSON.stringify(step)}`);
    return [f, step[1], step[2] ?? null];
  });
  return values.transactions.pack(steps, (part) => values.intern(part));
}

/** Unpacks the micro-operations of a transaction, omitting the reads unless it committed. */
function unpackMicroOperations(
  history: History,
  index: number,
  id: number,
  lists: boolean,
  outcome: Outcome,
): MicroOperation[] {
  const { values } = history;
  const { transactions } = values;
  const packed = transactions.steps.at(id);
  const steps: MicroOperation[] = [];
  for (let at = 0; at < packed.length; at += STEP_LENGTH) {
    const f = decodeFunction(packed[at]!);
    const isList = packed[at]! >= LIST_FLAG;
    const key = packed[at + 1]!;
    const code = packed[at + 2]!;
    if (f === READ_STEP && outcome !== 'committed') continue;
    if (f !== READ_STEP || !lists) {
      const value = isList
        ? values.intern(transactions.unpackList(code, (element) => values.decode(element)))
        : code;
      steps.push({
        f: f === READ_STEP ? 'read' : f === WRITE_STEP ? 'write' : 'append',
        key,
        value,
      });
    } else if (isList || code === NULL_VALUE)
      steps.push({ f: 'read', key, value: isList ? transactions.lists.at(code) : EMPTY_LIST });
    else
      throw shapeError(
        history,
        index,
        `a read of ${JSON.stringify(values.decode(key))} that returned ${JSON.stringify(values.decode(code))}`,
      );
  }
  // V8 reserves 17 slots when an empty array grows. The copy has no spare capacity, which saves
  // memory.
  return steps.slice();
}

function shapeError(history: History, index: number, what: string): HistoryError {
  return new HistoryError(
    { file: history.columns.file, line: history.columns.completeLine[index]! || undefined },
    `transaction #${index} has ${what}`,
    'a list of [function, key, value], where the function is append, r or w, and list-append reads return lists',
    'Correct the line, or check this history with another model.',
  );
}
