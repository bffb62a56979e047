// Overview: A history records the invocations and completions of client operations, in Jepsen's
// model: each operation ends as `ok`, `fail` or `info` (unknown). To scale to millions of
// operations, this file stores them in typed-array columns, and value-table.ts interns values as
// 32-bit codes. history-builder.ts validates events as they are recorded, and formats/ reads and
// writes files.

import type { ValueTable } from './value-table.ts';

/**
 * The codes in {@link HistoryColumns.status}. An operation that never completed is `INFO`, an
 * unknown outcome.
 */
export const OK = 0;
export const FAIL = 1;
export const INFO = 2;

/**
 * The {@link HistoryColumns.complete} entry of an operation that never completed or whose outcome
 * is unknown.
 */
export const NEVER = 0x7fffffff;
/** The {@link HistoryColumns.key} entry of an operation without a key. */
export const NO_KEY = -1;

export type Status = 'ok' | 'fail' | 'info';
export const STATUS_NAMES: readonly Status[] = ['ok', 'fail', 'info'];

/**
 * Input that a history lacks. The history assumes nothing in its place, so a violation is still
 * real, but the absence of one proves nothing.
 */
export interface HistoryGap {
  /** Which client made each operation, when operations began, or some operations or results. */
  readonly missing: 'clients' | 'real-time' | 'operations';
  /** A clause for the user, such as "line 3 names no client". */
  readonly cause: string;
  /** Set if only the name of an operation suggests it. A user's own model decides for itself. */
  readonly isByName?: true;
}

/** A meaning that `--status` can give a word. `mismatch` is a `cas` that found another value. */
export type WordOutcome = Status | 'not-found' | 'mismatch';

/** The start and end times of operations, in any single unit. */
export interface EventTimes {
  readonly invoke: Float64Array;
  readonly complete: Float64Array;
  /**
   * The rounding error of each time (see `Timestamp`), indexed by event: `2 * operation`, plus 1
   * for the completion.
   */
  readonly rest?: Float64Array | undefined;
  /** Each event's time as the file has it, for display: a number in any unit, or a date. */
  readonly written?: readonly unknown[] | undefined;
}

/** A reader's findings about the fields of its input. */
interface FieldUse {
  /** One sentence about the fields that were not used, and one for each mapping without effect. */
  readonly warnings: readonly string[];
  /** Whether the user named the field of results, so that no result is an echo of its argument. */
  readonly hasMappedResults: boolean;
  /** The roles that the user gave to fields. */
  readonly chosenRoles: readonly string[];
  /** The meanings that `--status` gives the words of errors and results, in lower case. @internal */
  readonly wordOutcomes: ReadonlyMap<string, WordOutcome>;
  /** The errors that made an outcome unknown, because the record had no status. @internal */
  readonly errorsWithoutStatus: ReadonlySet<string>;
  /**
   * The errors, or '' for none, of the failures that neither the format nor the user defines as
   * having had no effect.
   * @internal
   */
  readonly errorsOfUncertainFailures: ReadonlySet<string>;
  /** Set if splitbrain wrote the file, so that its errors add nothing to its statuses. @internal */
  readonly isOwnExport: boolean;
  /** Set for the files of Jepsen and Maelstrom, whose sets need only converge. */
  readonly isJepsen?: boolean;
  /** Set if the caller of the reader chose the initial state. */
  readonly hasChosenInitial?: boolean;
}

/** A field of the records that has no role. @internal */
export interface UnusedField {
  /** The path to the field as the file spells it, such as `http.code`. */
  readonly name: string;
  /**
   * The values, at `2 * operation` for the invocation or row and one further for the completion: a
   * number or date as a number, any other value as a hash (see `isTextCell`), and NaN for none.
   */
  readonly cells: Float64Array;
  /** The values behind the first hashes. */
  readonly labels: ReadonlyMap<number, unknown>;
  /** The object around the field, if that has a role because of its usual name. */
  readonly envelope?: { readonly name: string; readonly role: 'value' | 'input' | 'output' };
}

/** An operation with a value that may be its argument or its result. All three are value codes. */
export interface UndividedValue {
  /** The argument and the result that the record states, or `ABSENT`. */
  readonly input: number;
  readonly output: number;
  readonly value: number;
  /** Set if the value is that of a completion, and the invocation had none. */
  readonly isInvoked?: true;
  /** Set for HTTP 404, which is either a failure or the result null. */
  readonly isNotFound?: true;
}

/**
 * A history in columns, with one entry per operation in invocation order. `invoke` and `complete`
 * are positions in a total order of events: `a` precedes `b` in real time if and only if
 * `complete[a] < invoke[b]`. `a` precedes `b` in program order if they have the same process,
 * `a < b`, and the outcome of `a` is known. So an operation with an unknown outcome may take effect
 * after its client's later operations, but never before its earlier ones. If a client's operations
 * overlap, `precedesFrom` defines program order instead.
 */
export interface HistoryColumns {
  /** An index into `processes`. */
  readonly process: Int32Array;
  /** An index into `functions`, the operation names. */
  readonly f: Uint16Array;
  /** An index into `keys`, or {@link NO_KEY}. */
  readonly key: Int32Array;
  /** The argument of the invocation, as a {@link ValueTable} code. */
  readonly input: Int32Array;
  /** The result of the completion as a value code, or `ABSENT` if there is none. */
  readonly output: Int32Array;
  readonly status: Uint8Array;
  /** An index into `errors`. 0 means no error. */
  readonly error: Uint16Array;
  readonly invoke: Int32Array;
  /**
   * The position of the completion. It is {@link NEVER} for every `INFO` operation, even one with
   * an `info` line in the file.
   */
  readonly complete: Int32Array;
  /**
   * Program order as a partial order: `a` precedes `b` if and only if they have the same process
   * and `precedesFrom[a] <= invoke[b]`. `invoke[a] < precedesFrom[a]`, and it is {@link NEVER} for
   * an unknown outcome. It can be less than `complete[a]`, if `a` ends at the timestamp at which
   * `b` starts. Undefined if no client's operations overlap.
   */
  readonly precedesFrom?: Int32Array | undefined;
  /** Input that the source lacked or the reader left out. A level that needs it must not pass. */
  readonly gaps?: readonly HistoryGap[] | undefined;
  /** Undefined if the history was built directly, as in a simulated run. */
  readonly fields?: FieldUse | undefined;
  /** @internal */
  readonly unusedFields?: readonly UnusedField[] | undefined;
  /** Set if the times contradict the order of the lines, and the caller chose neither. @internal */
  readonly hasTimeReversal?: boolean | undefined;
  /**
   * The times that gave the positions, if an operation of a file has an unknown outcome. Its error
   * may yet reveal the outcome, and then its end matters.
   * @internal
   */
  readonly recordedTimes?: EventTimes | undefined;
  /**
   * The recorded initial value of each key of the transactions, by the key's JSON, if the dialect's
   * `initial` has replaced them all.
   * @internal
   */
  readonly initialValues?: ReadonlyMap<string, unknown> | undefined;
  /** The operations that the reader interpreted by their name, as they were recorded. */
  readonly undivided?: readonly (UndividedValue | undefined)[] | undefined;
  /** The invocation time in microseconds, or NaN if it is unknown. */
  readonly invokeTimeUs: Float64Array;
  readonly completeTimeUs: Float64Array;
  /**
   * The rounding errors of the times (see `Timestamp`), two entries per operation. Undefined if all
   * are zero.
   */
  readonly timeRestUs?: Float64Array | undefined;
  /**
   * The start and end time of each operation as the file has them, for display. Set for formats
   * with one operation per record.
   */
  readonly writtenTimes?: readonly unknown[] | undefined;
  /**
   * 1 for an operation marked `final?`, which was invoked after the system became quiescent.
   * Undefined if none is.
   */
  readonly final?: Uint8Array | undefined;
  /**
   * The position that the store reported for each operation, or NaN. It is only a hint, which the
   * checker verifies.
   */
  readonly place?: Float64Array | undefined;
  /**
   * The line of the invocation in the file, starting at 1. It is 0 if the history was not read from
   * a file.
   */
  readonly invokeLine: Int32Array;
  readonly completeLine: Int32Array;
  readonly processes: readonly (number | string)[];
  readonly functions: readonly string[];
  readonly keys: readonly unknown[];
  readonly errors: readonly string[];
  readonly values: ValueTable;
  readonly file: string | undefined;
}

/**
 * Conventions for interpreting a history. Each file format has defaults, which the caller can
 * override.
 */
export interface Dialect {
  /** The state before the first operation. */
  readonly initial: unknown;
  /** Whether a successful read of null observed null, or has an unknown result. */
  readonly nilRead: 'value' | 'unknown';
  /**
   * Whether a failed cas never ran, or ran and found another value. `compare-if-reported` assumes the
   * latter only after HTTP 412, or if the error mentions "compare".
   */
  readonly casFail: 'no-effect' | 'compare-failed' | 'compare-if-reported';
}

export const DEFAULT_DIALECT: Dialect = {
  initial: null,
  nilRead: 'value',
  casFail: 'compare-if-reported',
};

/**
 * One operation of a `History` as a plain object. Creating these is slower than reading the
 * history's columns.
 */
export interface Operation {
  readonly index: number;
  readonly process: number | string;
  readonly f: string;
  /** Undefined if the operation has no key. */
  readonly key: unknown;
  readonly input: unknown;
  /** The result. Undefined if the operation has none or never completed. */
  readonly output: unknown;
  readonly status: Status;
  readonly error: string | null;
  /** The position of the invocation in the total order of events. */
  readonly invoke: number;
  /** The position of the completion, or `Infinity` if the outcome is unknown. */
  readonly complete: number;
  /** The virtual or real time of the invocation in microseconds, or NaN if it is unknown. */
  readonly invokeTimeUs: number;
  readonly completeTimeUs: number;
  /**
   * Set if the operation was marked `final?`, which means that it was invoked after the system
   * became quiescent.
   */
  readonly final?: true;
  /**
   * The line of the invocation, starting at 1, or 0 if there is no file. `completeLine` is 0 for a
   * pending operation.
   */
  readonly line: number;
  readonly completeLine: number;
}

/** An immutable record of the operations of clients, with their results and their order. */
export class History {
  readonly columns: HistoryColumns;
  /** The number of operations. */
  readonly length: number;
  readonly dialect: Dialect;

  constructor(columns: HistoryColumns, dialect: Dialect = DEFAULT_DIALECT) {
    this.columns = columns;
    this.length = columns.invoke.length;
    this.dialect = dialect;
  }

  get values(): ValueTable {
    return this.columns.values;
  }

  /** Returns the same operations with different conventions for interpreting them. */
  withDialect(dialect: Partial<Dialect>): History {
    return new History(this.columns, { ...this.dialect, ...dialect });
  }

  /**
   * Returns one operation as a plain object.
   * @throws RangeError if there is no operation `index`.
   */
  operation(index: number): Operation {
    if (!Number.isInteger(index) || index < 0 || index >= this.length)
      throw new RangeError(`no operation ${index}: this history has ${this.length} operations`);
    const c = this.columns;
    const key = c.key[index]!;
    const error = c.error[index]!;
    const complete = c.complete[index]!;
    return {
      index,
      process: c.processes[c.process[index]!]!,
      f: c.functions[c.f[index]!]!,
      key: key === NO_KEY ? undefined : c.keys[key],
      input: c.values.decode(c.input[index]!),
      output: c.values.decode(c.output[index]!),
      status: STATUS_NAMES[c.status[index]!]!,
      error: error === 0 ? null : c.errors[error]!,
      invoke: c.invoke[index]!,
      complete: complete === NEVER ? Infinity : complete,
      invokeTimeUs: c.invokeTimeUs[index]!,
      completeTimeUs: c.completeTimeUs[index]!,
      ...(c.final?.[index] === 1 ? { final: true } : {}),
      line: c.invokeLine[index]!,
      completeLine: c.completeLine[index]!,
    };
  }

  /** Returns all operations as plain objects, in invocation order. Avoid it for large histories. */
  operations(): Operation[] {
    return Array.from({ length: this.length }, (_, index) => this.operation(index));
  }
}
