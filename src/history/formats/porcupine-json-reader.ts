import type { Buffer } from 'node:buffer';
import { isRecord } from '../../util/index.ts';
import { canonicalJson } from '../canonical-json.ts';
import { startsWithCsvHeader, CsvRows } from './csv/csv-rows.ts';
import { completeEtcdOperations, convertEtcdRequest, isEtcdRequest } from './etcd-operations.ts';
import type { EventOptions } from './event-record.ts';
import type { Dialect } from '../history.ts';
import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError } from '../history-error.ts';
import { returnsValue } from '../interpret/divide-value.ts';
import { recordOperations, sortByStart } from '../interpret/whole-operations.ts';
import { JsonElements } from './json/json-elements.ts';
import { normalizeFieldName, lowerCaseKeys } from './json/json-event.ts';
import { JsonParser } from './json/json-parser.ts';
import { parseTimestamp as timeOf, toNanoseconds } from './timestamp.ts';
import { compareNumerics, toNumeric, type Numeric } from '../numeric.ts';
import type { PorcupineOperation, PorcupineRequest } from './porcupine-operation.ts';
import type { EventTimes } from './positions-by-time.ts';
import { RowReader } from './csv/row-reader.ts';
import { isTimedOperation, findTimeFields, type Fields } from './timed-operation.ts';

/**
 * Go's maximum int64, rounded down as a double prints it. A return time at or above this means that
 * the call never returned.
 */
const NEVER_RETURNS = 9223372036854775000n;

/** Placeholders for a missing value in spreadsheets and data frames. */
const NO_CLIENT = /^(?:|-|#?n\/a|nan|nil|none|undefined|#[a-z].*[!?])$/i;

const STRUCT_FIELDS: readonly string[] = [
  'clientid',
  'input',
  'call',
  'output',
  'return',
  'metadata',
];

/**
 * Reads whole operations in the JSON form of Porcupine's Go struct (`ClientId`, `Input`, `Call`,
 * `Output`, `Return`), or with equivalent fields or CSV columns (see `isTimedOperation`). At equal
 * times, calls are ordered before returns, as in `byTime` in Porcupine's checker.go.
 */
export class PorcupineJsonReader {
  skipped = 0;
  /** The ranks of the start and end times, for the builder. */
  times: EventTimes | undefined;
  readonly notes: string[] = [];
  /** The initial state that the operations imply. */
  dialect: Partial<Dialect> = {};
  readonly #builder: HistoryBuilder;
  readonly #options: EventOptions;
  #elements: JsonElements | CsvRows | undefined;
  readonly #operations: PorcupineOperation[] = [];
  readonly #rows = new RowReader();
  /** Whether the first operation has dates for times. Dates and numbers cannot be compared. */
  #hasDates: boolean | undefined;
  #isEtcd = true;
  /** Whether every record is a Porcupine struct whose `ClientId` has Go's default of 0. */
  #hasDefaultIds = true;

  constructor(builder: HistoryBuilder, options: EventOptions) {
    this.#builder = builder;
    this.#options = options;
  }

  get line(): number {
    return this.#elements?.line ?? 1;
  }

  push(chunk: Buffer): void {
    const text = chunk.toString('utf8');
    this.#elements ??= this.#createSplitter(text);
    this.#elements.push(text);
  }

  end(): void {
    this.#elements?.end();
    this.notes.push(...this.#rows.finish());
    if (this.#elements instanceof CsvRows) this.notes.push(...this.#elements.warnings);
    let operations = this.#isEtcd ? completeEtcdOperations(this.#operations) : this.#operations;
    // Porcupine uses `ClientId` only for display, and recorders often do not set it.
    if (this.#hasDefaultIds && hasOverlap(operations)) {
      const cause = 'every ClientId is 0, although operations overlap';
      this.#builder.addGap('clients', cause);
      this.notes.push(`The clients are unknown, because ${cause}.`);
      operations = operations.map((operation) => ({ ...operation, client: undefined }));
    }
    if (this.skipped > 0)
      this.notes.push(
        `Requests that touch no value or read an old revision were not checked (${this.skipped}).`,
      );
    this.times = recordOperations(this.#builder, operations, this.#options);
  }

  /** Chooses the CSV or the JSON splitter from the first chunk. */
  #createSplitter(start: string): JsonElements | CsvRows {
    const { file } = this.#options;
    if (!/^\s*[[{]/.test(start) && startsWithCsvHeader(start)) {
      const rows = new CsvRows(file, (row, { line, column }) => {
        this.#parseOperation(row, line, column, (name) => rows.getOriginalName(name));
      });
      return rows;
    }
    return new JsonElements(file, ({ text, line, column }) => {
      const parsed = tryNativeParse(text) ?? new JsonParser(text, file, line, column).parse();
      const originalName = (name: string): string =>
        Object.keys(parsed as Fields).find((key) => normalizeFieldName(key) === name) ?? name;
      this.#parseOperation(lowerCaseKeys(parsed as Fields), line, column, originalName);
    });
  }

  /** Parses one operation. `originalName` returns a field's name as the file spells it. */
  #parseOperation(
    named: Fields,
    line: number,
    column: number,
    originalName: (name: string) => string,
  ): void {
    const position = { file: this.#options.file, line, column };
    const row = isTimedOperation(named)
      ? this.#rows.parse(named, position, originalName)
      : undefined;
    const fields = row?.fields ?? named;
    if (row === undefined) this.#rows.noteIgnored(named, STRUCT_FIELDS, originalName);
    const fail = (problem: string, expected: string): never => {
      const fix = 'Use the format that `splitbrain export --format porcupine` writes.';
      throw new HistoryError(position, problem, expected, fix);
    };
    const name = `operation ${this.#operations.length + this.skipped}`;
    if ('operations' in fields)
      fail('the "operations" field is not an array', '"operations": [...]');
    const call = this.#parseTime(fields['call']);
    const returns =
      (fields['return'] ?? '') === ''
        ? Infinity
        : normalizeReturnTime(this.#parseTime(fields['return']));
    if (call === undefined || returns === undefined || compareNumerics(call, returns) > 0) {
      const [first, last] = findTimeFields(named);
      const [begin, end] = [originalName(first), originalName(last)];
      const isBackward = call !== undefined && returns !== undefined;
      throw new HistoryError(
        position,
        `${name} ${isBackward ? 'ends before it starts' : 'has a missing or invalid time'}: "${begin}" is ${formatField(fields['call'])}, "${end}" is ${formatField(fields['return'])}`,
        'numbers in one unit or dates, with the end not before the start',
        isBackward
          ? 'Take both times from the same clock, on one machine.'
          : `Use the same format for both times. Omit "${end}" for an operation that never completed.`,
      );
    }
    const isEtcd = isEtcdRequest(fields['input']);
    if (isEtcd !== this.#isEtcd && this.#operations.length + this.skipped > 0)
      fail(
        `${name} and the earlier operations have different formats`,
        'only etcd requests, or none',
      );
    this.#isEtcd = isEtcd;
    const request =
      row ??
      (isEtcd
        ? convertEtcdRequest(fields['input'], fields['output'], position)
        : parseRequest(fields, name, fail));
    if (request === null) {
      this.skipped++;
      return;
    }
    if (isGoStruct(fields['input'])) this.dialect = { initial: '' };
    const metadata = (fields['metadata'] ?? {}) as Fields;
    const timeUs = (name: string): number =>
      typeof metadata[name] === 'number' ? metadata[name] : NaN;
    this.#hasDefaultIds &&=
      row === undefined && fields['clientid'] === 0 && metadata['process'] === undefined;
    const client = metadata['process'] ?? fields['clientid'] ?? '';
    // The fields are listed explicitly, because a spread would give each object its own V8 hidden
    // class.
    this.#operations.push({
      f: request.f,
      key: request.key,
      input: request.input,
      output: request.output,
      value: request.value,
      cells: request.cells,
      status: request.status,
      error: request.error,
      client: typeof client === 'string' && NO_CLIENT.test(client) ? undefined : client,
      call,
      return: returns,
      written: [fields['call'], fields['return']],
      callUs: timeUs('callUs'),
      returnUs: timeUs('returnUs'),
      line,
      column,
    });
  }

  /**
   * Parses a time: a number, a date, or an int64 as a string. Returns undefined if it is invalid or
   * mixes dates with numbers.
   */
  #parseTime(value: unknown): Numeric | undefined {
    const number = toNumeric(value);
    if (number !== undefined && normalizeReturnTime(number) === Infinity) return number;
    this.#hasDates ??= number === undefined;
    if (!this.#hasDates) return number;
    const date = number === undefined ? timeOf(value) : undefined;
    return date === undefined ? undefined : toNanoseconds(date);
  }
}

/** A client may continue after a timeout, so an unknown outcome does not count as an overlap. */
function hasOverlap(operations: readonly PorcupineOperation[]): boolean {
  let until: Numeric | undefined;
  for (const { call, return: returns, status } of sortByStart(operations)) {
    if (until !== undefined && compareNumerics(call, until) < 0) return true;
    if (status !== 'info' && returns !== Infinity) until = returns;
  }
  return false;
}

/** Matches numbers that may have too many digits for a double. */
const LONG_NUMBER = /\d{16}|[\d.]{18}/;

/** A fast path that uses `JSON.parse`. Returns undefined if the text needs {@link JsonParser}. */
function tryNativeParse(text: string): unknown {
  if (LONG_NUMBER.test(text)) return undefined;
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}

function parseRequest(
  fields: Fields,
  operation: string,
  fail: (problem: string, expected: string) => never,
): PorcupineRequest {
  const input = isRecord(fields['input']) ? normalizeNames(fields['input']) : {};
  const code = input['f'] ?? input['op'];
  const f = typeof code === 'number' && 'key' in input ? STORE_CODES[code] : code;
  if (typeof f !== 'string')
    fail(
      `${operation} has the Input ${formatField(fields['input'])}`,
      'an operation name in "f": {"f": "read", "key": "x"}',
    );
  // The Output may also be a plain value, or null for a write that returns nothing.
  const result = fields['output'];
  const output = isRecord(result)
    ? normalizeNames(result)
    : { value: returnsValue(f.toLowerCase()) ? result : (result ?? undefined) };
  const names = Object.keys(output);
  if (
    input['value'] === undefined &&
    names.length > 0 &&
    !names.some((name) => OUTPUT_FIELDS.has(name))
  )
    fail(`${operation} has the Output ${formatField(result)}`, '{"status": "ok", "value": 1}');
  return {
    f,
    key: input['key'],
    input: isGoStruct(fields['input']) && /^get$/i.test(f) ? undefined : input['value'],
    output: output['value'],
    status: output['status'] ?? 'ok',
    error: output['error'] ?? undefined,
  };
}

/**
 * The operation names by numeric code in Porcupine's key-value model, which is `KvInput` in the MIT
 * 6.5840 labs.
 */
const STORE_CODES: readonly string[] = ['get', 'put', 'append'];

/**
 * Whether the input is the Go struct of a string store, where all fields are present and a missing
 * key reads as "".
 */
function isGoStruct(input: unknown): boolean {
  return isRecord(input) && 'Key' in input && typeof input['Value'] === 'string';
}

/** The recognized fields of an Output. An object with none of them has an unsupported format. */
const OUTPUT_FIELDS: ReadonlySet<string> = new Set(['value', 'status', 'error']);

function normalizeNames(fields: Fields): Fields {
  return 'f' in fields || 'status' in fields || 'value' in fields ? fields : lowerCaseKeys(fields);
}

function normalizeReturnTime(time: Numeric | undefined): Numeric | undefined {
  return time !== undefined && compareNumerics(time, NEVER_RETURNS) >= 0 ? Infinity : time;
}

function formatField(value: unknown): string {
  return value === undefined ? 'missing' : canonicalJson(value);
}
