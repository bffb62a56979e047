import { ABSENT, ValueTable } from './value-table.ts';
import { Assumptions } from './assumptions.ts';
import { findOverlappingProcesses } from './client-order.ts';
import { inferTimesFromCompletions } from './formats/completions-only.ts';
import type { Timestamp } from './formats/timestamp.ts';
import type { UnusedCells } from './fields/unused-cells.ts';
import { HistoryError } from './history-error.ts';
import { FAIL, History, INFO, NEVER, NO_KEY, OK } from './history.ts';
import type {
  Dialect,
  EventTimes,
  HistoryColumns,
  HistoryGap,
  Status,
  UndividedValue,
} from './history.ts';
import { KeyTable } from './key-table.ts';
import { NameTable } from './name-table.ts';
import { reorderColumns, orderByTimestamps } from './formats/positions-by-time.ts';

const NOTHING_OPEN = -1;
const ENDED_UNKNOWN = -2;
/** Small, because many runs record few operations or none. */
const INITIAL_CAPACITY = 16;
/**
 * The capacity after the first growth. Resizing all columns is expensive, and a run that exceeds 16
 * operations usually records many.
 */
const NEXT_CAPACITY = 128;

type Column = Int32Array | Uint16Array | Uint8Array | Float64Array;

export interface BuildOptions {
  readonly dialect?: Dialect;
  readonly order?: 'line' | 'time' | undefined;
  readonly times?: EventTimes;
  /**
   * Promises that nothing more will be recorded, so the history can share the columns instead of
   * copying them.
   */
  readonly isLast?: boolean;
}

function growColumn<A extends Column>(array: A, length: number): A {
  const copy = new (array.constructor as new (length: number) => A)(length);
  copy.set(array);
  return copy;
}

/**
 * Builds a `History` event by event. It enforces that a process has one open operation at a time,
 * unless {@link HistoryBuilder.detach} is called, and that each completion follows an invocation. A
 * process may continue after an `info`.
 */
export class HistoryBuilder {
  readonly values: ValueTable;
  readonly assumptions = new Assumptions();
  /** Set by a reader, which collects the unused values of each record here. @internal */
  unusedCells: UnusedCells | undefined;
  readonly #file: string | undefined;
  readonly #processes = new NameTable<number | string>();
  readonly #functions = new NameTable<string>();
  readonly #errors = new NameTable<string>(['']);
  readonly #keys = new KeyTable();
  /** For each process, its open operation, NOTHING_OPEN, or ENDED_UNKNOWN after an `info`. */
  #open: number[] = [];
  /**
   * The rounding error of each event's time (see `Timestamp`). Allocated only when one is not zero.
   */
  #timeRest: Float64Array | undefined;
  /** The indices of the operations marked as final. */
  readonly #final = new Set<number>();
  readonly #reportedPositions: number[] = [];
  /** The positions that {@link orderBeforeNext} recorded, by operation. */
  readonly #precedesFrom = new Map<number, number>();
  /** The open operations of the lanes other than 0, by process and lane. */
  readonly #lanes = new Map<string, number>();
  /** For each `info` event of a file, the position of the next event. */
  readonly #unknownEnds = new Map<number, number>();
  readonly #gaps: HistoryGap[] = [];
  readonly #undivided: UndividedValue[] = [];
  #hasDetached = false;
  #latestTimeUs = -Infinity;
  #hasTimeReversal = false;
  #capacity = INITIAL_CAPACITY;
  #count = 0;
  #position = 0;
  #process = new Int32Array(INITIAL_CAPACITY);
  #f = new Uint16Array(INITIAL_CAPACITY);
  #key = new Int32Array(INITIAL_CAPACITY);
  #input = new Int32Array(INITIAL_CAPACITY);
  #output = new Int32Array(INITIAL_CAPACITY);
  #status = new Uint8Array(INITIAL_CAPACITY);
  #error = new Uint16Array(INITIAL_CAPACITY);
  #invoke = new Int32Array(INITIAL_CAPACITY);
  #complete = new Int32Array(INITIAL_CAPACITY);
  #invokeTime = new Float64Array(INITIAL_CAPACITY);
  #completeTime = new Float64Array(INITIAL_CAPACITY);
  #invokeLine = new Int32Array(INITIAL_CAPACITY);
  #completeLine = new Int32Array(INITIAL_CAPACITY);

  /** `file` is used only in error messages. */
  constructor(file?: string, values: ValueTable = new ValueTable()) {
    this.values = values;
    this.#file = file;
  }

  /** The number of operations recorded so far. */
  get length(): number {
    return this.#count;
  }

  /** The number of invocations and completions recorded so far. */
  get events(): number {
    return this.#position;
  }

  /**
   * Records an invocation and returns the operation's index. `key` and `value` are plain data, or
   * `undefined` if there is none.
   * @throws HistoryError if the process has an open operation.
   */
  invoke(
    process: number | string,
    f: string,
    key: unknown,
    value: unknown,
    timeUs = NaN,
    line?: number,
    column?: number,
  ): number {
    const keyCode = key === undefined ? ABSENT : this.values.intern(key);
    return this.invokeCoded(process, f, keyCode, this.values.intern(value), timeUs, line, column);
  }

  /** Like {@link invoke}, but with the key and the value already interned in `values`. */
  invokeCoded(
    process: number | string,
    f: string,
    keyCode: number,
    valueCode: number,
    timeUs: number,
    line = 0,
    column?: number,
  ): number {
    return this.invokeIndexed(
      this.processIndex(process),
      this.functionIndex(f),
      keyCode,
      valueCode,
      timeUs,
      line,
      column,
    );
  }

  /** Returns the index of a process, for {@link invokeIndexed} and {@link completeIndexed}. */
  processIndex(process: number | string): number {
    // Some recorders write a process as a number in one event and as a string in another.
    return this.#processes.find(process) ?? this.#processes.index(this.#findExistingName(process));
  }

  /**
   * Returns the existing name of a process if the same number was recorded with the other type (7
   * or "7").
   */
  #findExistingName(process: number | string): number | string {
    const alternative = typeof process === 'number' ? String(process) : Number(process);
    return String(alternative) === String(process) &&
      this.#processes.find(alternative) !== undefined
      ? alternative
      : process;
  }

  /** Returns the index of an operation name, for {@link invokeIndexed}. */
  functionIndex(f: string): number {
    return this.#functions.index(f);
  }

  /** Like {@link invokeCoded}, but with the process and the operation name given as indices. */
  invokeIndexed(
    p: number,
    f: number,
    keyCode: number,
    valueCode: number,
    timeUs: number,
    line: number,
    column?: number,
  ): number {
    const open = this.#open[p] ?? NOTHING_OPEN;
    if (open >= 0) this.#throwInvalidInvoke(p, open, this.#functions.names[f]!, line, column);
    if (this.#count === this.#capacity) this.#grow(Math.max(NEXT_CAPACITY, 2 * this.#capacity));
    const index = this.#count++;
    this.#open[p] = index;
    this.#process[index] = p;
    this.#f[index] = f;
    this.#key[index] = keyCode === ABSENT ? NO_KEY : this.#keys.index(keyCode);
    this.#input[index] = valueCode;
    this.#output[index] = ABSENT;
    this.#status[index] = INFO;
    this.#invoke[index] = this.#position++;
    this.#complete[index] = NEVER;
    this.#invokeTime[index] = timeUs;
    this.#completeTime[index] = NaN;
    this.#invokeLine[index] = line;
    this.#noteTime(timeUs);
    this.unusedCells?.assign(2 * index);
    return index;
  }

  #noteTime(timeUs: number): void {
    if (timeUs >= this.#latestTimeUs) this.#latestTimeUs = timeUs;
    else if (timeUs < this.#latestTimeUs) this.#hasTimeReversal = true;
  }

  /**
   * Records the completion of the process's open operation. Without a `value`, the result is
   * unknown. A write needs none.
   * @throws HistoryError if the process has no open operation.
   */
  complete(
    process: number | string,
    status: Status,
    value?: unknown,
    timeUs = NaN,
    error?: string | null,
    line?: number,
    column?: number,
  ): number {
    const code = status === 'ok' ? OK : status === 'fail' ? FAIL : INFO;
    const valueCode = this.values.intern(value);
    const index = this.completeCoded(process, code, valueCode, timeUs, line, column);
    if (error !== undefined && error !== null) this.explain(index, error);
    return index;
  }

  /**
   * Lets the process of an open operation invoke others while it runs. Call {@link attach} before
   * completing it. Operations of one process that overlap have no order.
   */
  detach(index: number): void {
    this.#hasDetached = true;
    const p = this.#process[index]!;
    if (this.#open[p] === index) this.#open[p] = NOTHING_OPEN;
  }

  /** Detaches an open operation, and moves it to another process. @internal */
  reassign(index: number, process: number | string): void {
    this.detach(index);
    this.#process[index] = this.processIndex(process);
  }

  /** Makes a detached operation the one that the next completion of its process ends. */
  attach(index: number): void {
    this.#open[this.#process[index]!] = index;
  }

  /** Makes the events that `record` adds for a process belong to one of its lanes. @internal */
  recordInLane(process: number | string, lane: number, record: () => void): void {
    const p = this.processIndex(process);
    const swap = (): void => {
      const parked = this.#lanes.get(`${p} ${lane}`) ?? NOTHING_OPEN;
      this.#lanes.set(`${p} ${lane}`, this.#open[p] ?? NOTHING_OPEN);
      this.#open[p] = parked;
    };
    this.#hasDetached = true;
    if (lane !== 0) swap();
    record();
    if (lane !== 0) swap();
  }

  /** Orders the open operation of a process before all that it invokes from now on. @internal */
  orderBeforeNext(process: number | string): void {
    const index = this.#open[this.processIndex(process)] ?? NOTHING_OPEN;
    if (index >= 0 && !this.#precedesFrom.has(index)) this.#precedesFrom.set(index, this.#position);
  }

  /** Records that input is missing. Only the first cause of each kind is kept. @internal */
  addGap(missing: HistoryGap['missing'], cause: string, isByName = false): void {
    if (!this.#gaps.some((gap) => gap.missing === missing))
      this.#gaps.push({ missing, cause, ...(isByName && { isByName }) });
  }

  /** Keeps the values of the latest operation as they were recorded: see `UndividedValue`. */
  keepUndivided(input: unknown, output: unknown, value: unknown, isNotFound = false): void {
    this.#undivided[this.#count - 1] = {
      input: this.values.intern(input),
      output: this.values.intern(output),
      value: this.values.intern(value),
      ...(isNotFound && { isNotFound }),
    };
  }

  /** Records that an operation of unknown outcome has turned out to have no effect. @internal */
  ruleOut(index: number): void {
    this.#status[index] = FAIL;
    // Its process may have moved on, so the completion is inserted right after the invocation.
    const position = this.#invoke[index]! + 1;
    for (const column of [this.#invoke, this.#complete])
      for (let other = 0; other < this.#count; other += 1)
        if (column[other]! >= position && column[other] !== NEVER) column[other]! += 1;
    this.#complete[index] = position;
    this.#position += 1;
  }

  /** Whether the open operation of a process was invoked with this key. @internal */
  hasOpenKey(p: number, keyCode: number): boolean {
    return this.#keys.codes[this.#key[this.#open[p]!]!] === keyCode;
  }

  /** Sets the key of an operation. Returns false if its invocation had another one. @internal */
  supplyKey(index: number, key: unknown): boolean {
    const code = this.values.intern(key);
    if (this.#key[index] === NO_KEY) this.#key[index] = this.#keys.index(code);
    return this.#keys.codes[this.#key[index]!] === code;
  }

  /** Sets the error message of an operation. */
  explain(index: number, error: string): void {
    this.#error[index] = this.#errors.index(error);
  }

  /** Like {@link complete}, but with the status as a code and the value already interned. */
  completeCoded(
    process: number | string,
    status: number,
    valueCode: number,
    timeUs: number,
    line = 0,
    column?: number,
  ): number {
    return this.completeIndexed(
      this.processIndex(process),
      status,
      valueCode,
      timeUs,
      line,
      column,
    );
  }

  /** Like {@link completeCoded}, but with the process given as an index. */
  completeIndexed(
    p: number,
    status: number,
    valueCode: number,
    timeUs: number,
    line: number,
    column?: number,
  ): number {
    const index = this.#open[p] ?? NOTHING_OPEN;
    if (index < 0)
      throw this.#errorAt(
        line,
        column,
        `process ${this.#processes.names[p]!} completes an operation that it never invoked`,
        'an "invoke" of this process before its "ok", "fail" or "info"',
        index === ENDED_UNKNOWN
          ? 'Its last operation already ended with "info". Remove that line if the response did arrive.'
          : 'Add the missing invoke line, or remove this line.',
      );
    this.#output[index] = valueCode;
    this.#status[index] = status;
    if (status !== INFO) this.#complete[index] = this.#position++;
    else if (this.unusedCells !== undefined) this.#unknownEnds.set(index, this.#position);
    this.#completeTime[index] = timeUs;
    this.#completeLine[index] = line;
    if (status !== INFO) this.#noteTime(timeUs);
    this.unusedCells?.assign(2 * index + 1);
    this.#open[p] = status === INFO ? ENDED_UNKNOWN : NOTHING_OPEN;
    return index;
  }

  /**
   * Records the rounding error of an operation's invocation time or, if `isEnd` is true, of its
   * completion time.
   */
  refineTime(index: number, isEnd: boolean, restUs: number): void {
    const event = 2 * index + (isEnd ? 1 : 0);
    this.#timeRest ??= new Float64Array(2 * this.#capacity);
    if (event >= this.#timeRest.length)
      this.#timeRest = growColumn(this.#timeRest, 2 * this.#capacity);
    this.#timeRest[event] = restUs;
  }

  /** Sets the time of an event that had none. Call it in the order of the events. @internal */
  supplyTime(event: number, { us, restUs }: Timestamp): void {
    const [index, isEnd] = [event >> 1, event % 2 === 1];
    (isEnd ? this.#completeTime : this.#invokeTime)[index] = us;
    if (restUs !== 0) this.refineTime(index, isEnd, restUs);
    if (!isEnd || this.#status[index] !== INFO) this.#noteTime(us);
  }

  /**
   * Marks an operation as final, which means that it was invoked after the system became quiescent.
   */
  markFinal(index: number): void {
    this.#final.add(index);
  }

  /**
   * Records the position that the store reported for an operation in its own order, such as a log
   * index.
   */
  putAt(index: number, place: number): void {
    this.#reportedPositions[index] = place;
  }

  /** Whether the process can invoke an operation without any error or assumption. */
  isFree(p: number): boolean {
    return this.assumptions.startless === 0 && (this.#open[p] ?? NOTHING_OPEN) < 0;
  }

  /** Whether the process's last operation ended with `info`, so that it may still be running. */
  endedUnknown(process: number | string): boolean {
    return this.#open[this.processIndex(process)] === ENDED_UNKNOWN;
  }

  /**
   * Whether the history has no invocations, so that operations are recorded by
   * {@link completeAlone}.
   */
  get startless(): boolean {
    return this.assumptions.startless > 0;
  }

  /**
   * Synthesizes the invocation of an operation in a history that has only completions. The
   * operation may have started at any time after the previous completion of its process.
   */
  completeAlone(
    process: number | string,
    f: string,
    key: unknown,
    input: unknown,
    line: number,
  ): void {
    this.invoke(process, f, key, input, NaN, line);
    this.assumptions.startless++;
    this.addGap('real-time', 'the history has no invocations');
  }

  /** Returns the name of the process's open operation, or undefined if there is none. */
  openFunction(process: number | string): string | undefined {
    const index = this.#open[this.processIndex(process)] ?? NOTHING_OPEN;
    return index < 0 ? undefined : this.#functions.names[this.#f[index]!]!;
  }

  /** Like {@link openFunction}, but with indices. Returns -1 if there is no open operation. */
  openFunctionIndex(p: number): number {
    const index = this.#open[p] ?? NOTHING_OPEN;
    return index < 0 ? -1 : this.#f[index]!;
  }

  /**
   * Returns the finished history. With `order: 'time'`, real-time order comes from the timestamps
   * instead of the recording order, and operations with equal timestamps are concurrent (closed
   * intervals).
   * @throws HistoryError if `order` is `time` and an event has no time, or an operation completes
   * before it starts.
   */
  build(options: BuildOptions = {}): History {
    const n = this.#count;
    const own = <A extends Column>(column: A): A =>
      // eslint-disable-next-line bytes/no-slice -- a column is never a Buffer
      (options.isLast === true ? column.subarray(0, n) : column.slice(0, n)) as A;
    const columns = {
      process: own(this.#process),
      f: own(this.#f),
      key: own(this.#key),
      input: own(this.#input),
      output: own(this.#output),
      status: own(this.#status),
      error: own(this.#error),
      invoke: own(this.#invoke),
      complete: own(this.#complete),
      invokeTimeUs: own(this.#invokeTime),
      completeTimeUs: own(this.#completeTime),
      timeRestUs: this.#timeRest?.slice(0, 2 * n),
      final:
        this.#final.size === 0
          ? undefined
          : Uint8Array.from({ length: n }, (_, index) => (this.#final.has(index) ? 1 : 0)),
      place:
        this.#reportedPositions.length === 0
          ? undefined
          : Float64Array.from({ length: n }, (_, index) => this.#reportedPositions[index] ?? NaN),
      gaps: this.#gaps.length === 0 ? undefined : [...this.#gaps],
      undivided: this.#undivided.length === 0 ? undefined : [...this.#undivided],
      ...(this.unusedCells !== undefined && {
        unusedFields: this.unusedCells.list(n),
        recordedTimes: this.#listLineTimes(),
        hasTimeReversal: this.#hasTimeReversal && (options.order ?? options.times) === undefined,
      }),
      invokeLine: own(this.#invokeLine),
      completeLine: own(this.#completeLine),
      processes: [...this.#processes.names],
      functions: [...this.#functions.names],
      keys: this.#keys.codes.map((code) => this.values.decode(code)),
      errors: [...this.#errors.names],
      values: this.values,
      file: this.#file,
    };
    return new History(this.#applyOrder(this.#addClientOrder(columns), options), options.dialect);
  }

  #listLineTimes(): EventTimes | undefined {
    if (this.#unknownEnds.size === 0) return undefined;
    const complete = new Float64Array(this.#complete.subarray(0, this.#count));
    for (let index = 0; index < this.#count; index++)
      if (complete[index] === NEVER)
        complete[index] = (this.#unknownEnds.get(index) ?? Infinity) - 0.5;
    return { invoke: new Float64Array(this.#invoke.subarray(0, this.#count)), complete };
  }

  #addClientOrder(columns: HistoryColumns): HistoryColumns {
    if (!this.#hasDetached) return columns;
    const precedesFrom = columns.complete.map((position, index) =>
      position === NEVER ? NEVER : (this.#precedesFrom.get(index) ?? position),
    );
    const hasEnded = (a: number, b: number): boolean => precedesFrom[a]! <= columns.invoke[b]!;
    return findOverlappingProcesses(columns, hasEnded).size === 0
      ? columns
      : { ...columns, precedesFrom };
  }

  #applyOrder(columns: HistoryColumns, { order, times }: BuildOptions): HistoryColumns {
    if (this.assumptions.startless > 0)
      return reorderColumns(
        columns,
        inferTimesFromCompletions(columns, order === 'time', this.#timeRest),
      );
    if (times !== undefined) return reorderColumns(columns, times);
    return order === 'time' ? orderByTimestamps(columns, this.#timeRest) : columns;
  }

  #throwInvalidInvoke(p: number, open: number, f: string, line: number, column?: number): never {
    const process = this.#processes.names[p]!;
    const where = this.#invokeLine[open]! > 0 ? ` (line ${this.#invokeLine[open]!})` : '';
    throw this.#errorAt(
      line,
      column,
      `process ${process} invokes ${f} while its ${this.#functions.names[this.#f[open]!]!}${where} is still open`,
      'one open operation per process',
      'Complete the first operation (with "info" if its outcome is unknown), or use another process number. If one client ran both at once, give their events different "lane" numbers.',
    );
  }

  #errorAt(
    line: number,
    column: number | undefined,
    problem: string,
    expected: string,
    fix: string,
  ): HistoryError {
    return new HistoryError(
      { file: this.#file, line: line > 0 ? line : undefined, column },
      problem,
      expected,
      fix,
    );
  }

  /**
   * Preallocates space for this many operations. Unused space is free, because the operating system
   * allocates pages on first use.
   */
  reserve(operations: number): void {
    if (operations > this.#capacity) this.#grow(operations);
  }

  #grow(capacity: number): void {
    this.#capacity = capacity;
    this.#process = growColumn(this.#process, this.#capacity);
    this.#f = growColumn(this.#f, this.#capacity);
    this.#key = growColumn(this.#key, this.#capacity);
    this.#input = growColumn(this.#input, this.#capacity);
    this.#output = growColumn(this.#output, this.#capacity);
    this.#status = growColumn(this.#status, this.#capacity);
    this.#error = growColumn(this.#error, this.#capacity);
    this.#invoke = growColumn(this.#invoke, this.#capacity);
    this.#complete = growColumn(this.#complete, this.#capacity);
    this.#invokeTime = growColumn(this.#invokeTime, this.#capacity);
    this.#completeTime = growColumn(this.#completeTime, this.#capacity);
    this.#invokeLine = growColumn(this.#invokeLine, this.#capacity);
    this.#completeLine = growColumn(this.#completeLine, this.#capacity);
  }
}
