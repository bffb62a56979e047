import { ABSENT, ValueTable } from './value-table.ts';
import { Assumptions } from './assumptions.ts';
import { timesOfEnds } from './formats/ends-only.ts';
import { HistoryError } from './history-error.ts';
import { FAIL, History, INFO, NEVER, NO_KEY, OK } from './history.ts';
import type { Dialect, HistoryColumns, Status } from './history.ts';
import { KeyTable } from './key-table.ts';
import { NameTable } from './name-table.ts';
import { arranged, positionsByTime, type EventTimes } from './formats/positions-by-time.ts';

const NOTHING_OPEN = -1;
const DEAD = -2;
/** Many runs record no operation at all, or few. */
const INITIAL_CAPACITY = 16;
/** Who records more than that records many: each time that the columns grow takes as long as many operations. */
const NEXT_CAPACITY = 128;

type Column = Int32Array | Uint16Array | Uint8Array | Float64Array;

export interface BuildOptions {
  readonly dialect?: Dialect;
  readonly order?: 'line' | 'time';
  readonly times?: EventTimes;
  /** Nothing is recorded any more: the history takes the columns instead of copying them. */
  readonly isLast?: boolean;
}

function grown<A extends Column>(array: A, length: number): A {
  const copy = new (array.constructor as new (length: number) => A)(length);
  copy.set(array);
  return copy;
}

/**
 * Builds a `History` event by event. It enforces that a process has one open operation at a time,
 * that each completion follows an invocation, and that a process does nothing after an `info`.
 */
export class HistoryBuilder {
  readonly values: ValueTable;
  readonly assumptions = new Assumptions();
  readonly #file: string | undefined;
  readonly #processes = new NameTable<number | string>();
  readonly #functions = new NameTable<string>();
  readonly #errors = new NameTable<string>(['']);
  readonly #keys = new KeyTable();
  /** Per process: the open operation, NOTHING_OPEN, or DEAD after an info. */
  #open: number[] = [];
  /** Per process after an info: the operation that ended so. */
  #unknown: number[] = [];
  /** What the times leave out, by event (see `Moment`); only where something is left out. */
  #timeRest: Float64Array | undefined;
  /** Operations marked as final. */
  readonly #final = new Set<number>();
  readonly #places: number[] = [];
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

  /** `file` is only used to name the place of an error. */
  constructor(file?: string, values: ValueTable = new ValueTable()) {
    this.values = values;
    this.#file = file;
  }

  /** Operations so far. */
  get length(): number {
    return this.#count;
  }

  /** Invocations and completions so far. */
  get events(): number {
    return this.#position;
  }

  /**
   * A client asks. `key` and `value` are plain data (`undefined`: none). Returns the operation's index.
   * @throws HistoryError when the process has an operation open or ended with `info`.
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

  /** As {@link invoke}, with key and value already interned in `values`. */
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

  /** The number under which {@link invokeIndexed} and {@link completeIndexed} know a process. */
  processIndex(process: number | string): number {
    // Some recorders write the number of a process as text, but not everywhere.
    return this.#processes.find(process) ?? this.#processes.index(this.#twinOf(process));
  }

  /** The name that this process has already, where it is the same number written otherwise. */
  #twinOf(process: number | string): number | string {
    const twin = typeof process === 'number' ? String(process) : Number(process);
    return String(twin) === String(process) && this.#processes.find(twin) !== undefined
      ? twin
      : process;
  }

  /** The number under which {@link invokeIndexed} knows a function. */
  functionIndex(f: string): number {
    return this.#functions.index(f);
  }

  /** As {@link invokeCoded}, for readers that have looked up process and function themselves. */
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
    if (open !== NOTHING_OPEN) this.#refuseInvoke(p, open, this.#functions.names[f]!, line, column);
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
    return index;
  }

  /**
   * A client is answered. Without a `value` the output is unknown (the models take a write's from its invocation).
   * @throws HistoryError when the process has no operation open.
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

  /** Says what went wrong in an operation. */
  explain(index: number, error: string): void {
    this.#error[index] = this.#errors.index(error);
  }

  /** As {@link complete}, with the status as a code and the value already interned. */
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

  /** As {@link completeCoded}, for readers that have looked up the process themselves. */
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
        index === DEAD
          ? 'Its last operation already ended with "info"; give the client a new process number after an info.'
          : 'Add the missing invoke line, or remove this line.',
      );
    this.#output[index] = valueCode;
    this.#status[index] = status;
    if (status !== INFO) this.#complete[index] = this.#position++;
    this.#completeTime[index] = timeUs;
    this.#completeLine[index] = line;
    this.#open[p] = NOTHING_OPEN;
    if (status === INFO) {
      this.#open[p] = DEAD;
      this.#unknown[p] = index;
    }
    return index;
  }

  /** Adds to an operation's time what its double leaves out; `isEnd`: to that of its completion. */
  refineTime(index: number, isEnd: boolean, restUs: number): void {
    const event = 2 * index + (isEnd ? 1 : 0);
    this.#timeRest ??= new Float64Array(2 * this.#capacity);
    if (event >= this.#timeRest.length) this.#timeRest = grown(this.#timeRest, 2 * this.#capacity);
    this.#timeRest[event] = restUs;
  }

  /** Marks an operation as asked after all had come to rest. */
  markFinal(index: number): void {
    this.#final.add(index);
  }

  /** Says where the store itself puts an operation. */
  putAt(index: number, place: number): void {
    this.#places[index] = place;
  }

  /** Whether a process has nothing open, and nothing behind it that needs a word. */
  isFree(p: number): boolean {
    return this.assumptions.startless === 0 && (this.#open[p] ?? NOTHING_OPEN) === NOTHING_OPEN;
  }

  /** Whether the last operation of a process ended with `info`: nobody knows whether it is still running. */
  endedUnknown(process: number | string): boolean {
    return this.#open[this.processIndex(process)] === DEAD;
  }

  /**
   * Lets a process go on after an `info`, as recorders do that give no new number. The unknown operation may take effect at
   * any time from then on, so that it goes to a process of its own; with `sameOwner` it stays, as a lock's owner must.
   */
  goOn(process: number | string, sameOwner: boolean): void {
    const p = this.processIndex(process);
    this.#open[p] = NOTHING_OPEN;
    this.assumptions.wentOn.add(process);
    if (sameOwner) return;
    const name = typeof process === 'number' ? `c${process}?` : `${process}?`;
    let own = name;
    for (let i = 2; this.#processes.find(own) !== undefined; i++) own = `${name}${i}`;
    this.#process[this.#unknown[p]!] = this.processIndex(own);
  }

  /** Whether operations are recorded by {@link completeAlone}. */
  get startless(): boolean {
    return this.assumptions.startless > 0;
  }

  /**
   * Records an operation of which only the end is known, in a history that has no invocations at all. It may have begun any
   * time since its process' last one ended.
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
  }

  /** The function of the operation that a process has open; `undefined` when there is none. */
  openFunction(process: number | string): string | undefined {
    const index = this.#open[this.processIndex(process)] ?? NOTHING_OPEN;
    return index < 0 ? undefined : this.#functions.names[this.#f[index]!]!;
  }

  /** As {@link openFunction}, by numbers; -1 when there is none. */
  openFunctionIndex(p: number): number {
    const index = this.#open[p] ?? NOTHING_OPEN;
    return index < 0 ? -1 : this.#f[index]!;
  }

  /**
   * The finished history. `order: 'time'` derives real-time order from the timestamps instead of the order of the lines;
   * equal timestamps are then concurrent, also within one process (closed intervals).
   * @throws HistoryError when ordering by time and an event has no time, or ends before it began.
   */
  build(options: BuildOptions = {}): History {
    const n = this.#count;
    const own = <A extends Column>(column: A): A =>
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
        this.#places.length === 0
          ? undefined
          : Float64Array.from({ length: n }, (_, index) => this.#places[index] ?? NaN),
      invokeLine: own(this.#invokeLine),
      completeLine: own(this.#completeLine),
      processes: [...this.#processes.names],
      functions: [...this.#functions.names],
      keys: this.#keys.codes.map((code) => this.values.decode(code)),
      errors: [...this.#errors.names],
      values: this.values,
      file: this.#file,
    };
    return new History(this.#ordered(columns, options), options.dialect);
  }

  #ordered(
    columns: HistoryColumns,
    { order, times }: { order?: 'line' | 'time'; times?: EventTimes },
  ): HistoryColumns {
    if (this.assumptions.startless > 0)
      return arranged(columns, timesOfEnds(columns, order === 'time', this.#timeRest));
    if (times !== undefined) return arranged(columns, times);
    return order === 'time' ? positionsByTime(columns, this.#timeRest) : columns;
  }

  #refuseInvoke(p: number, open: number, f: string, line: number, column?: number): never {
    const process = this.#processes.names[p]!;
    if (open === DEAD)
      throw this.#errorAt(
        line,
        column,
        `process ${process} invokes ${f} after its operation ended with "info"`,
        'a process that got "info" (unknown outcome) to stay silent',
        'Give the client a new process number after an info: its old operation may still be running.',
      );
    const where = this.#invokeLine[open]! > 0 ? ` (line ${this.#invokeLine[open]!})` : '';
    throw this.#errorAt(
      line,
      column,
      `process ${process} invokes ${f} while its ${this.#functions.names[this.#f[open]!]!}${where} is still open`,
      'one open operation per process',
      'Complete the first one ("info" when nobody knows its outcome), or use another process number.',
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

  /** Makes room for so many operations at once. What is never filled costs nothing: a system gives memory by the page. */
  reserve(operations: number): void {
    if (operations > this.#capacity) this.#grow(operations);
  }

  #grow(capacity: number): void {
    this.#capacity = capacity;
    this.#process = grown(this.#process, this.#capacity);
    this.#f = grown(this.#f, this.#capacity);
    this.#key = grown(this.#key, this.#capacity);
    this.#input = grown(this.#input, this.#capacity);
    this.#output = grown(this.#output, this.#capacity);
    this.#status = grown(this.#status, this.#capacity);
    this.#error = grown(this.#error, this.#capacity);
    this.#invoke = grown(this.#invoke, this.#capacity);
    this.#complete = grown(this.#complete, this.#capacity);
    this.#invokeTime = grown(this.#invokeTime, this.#capacity);
    this.#completeTime = grown(this.#completeTime, this.#capacity);
    this.#invokeLine = grown(this.#invokeLine, this.#capacity);
    this.#completeLine = grown(this.#completeLine, this.#capacity);
  }
}
