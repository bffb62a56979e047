import type { Buffer } from 'node:buffer';
import { isRecord } from '../../util/index.ts';
import { startsWithCsvHeader, CsvRows } from './csv/csv-rows.ts';
import {
  completeEtcdOperations,
  convertEtcdRequest,
  isEtcdRequest,
  listUncheckedEtcdFields,
} from './etcd-operations.ts';
import type { ReaderOptions } from './event-record.ts';
import {
  formatFieldOption,
  normalizeFieldNames,
  spellAsIn,
  type Spell,
} from '../fields/field-roles.ts';
import type { Dialect, EventTimes } from '../history.ts';
import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError, type SourcePlace } from '../history-error.ts';
import { recordOperations, sortByStart } from '../interpret/whole-operations.ts';
import { JsonElements } from './json/json-elements.ts';
import { JsonParser } from './json/json-parser.ts';
import { isLocalTime, parseLocalTimes } from './local-times.ts';
import { parseTimestamp as timeOf, toNanoseconds } from './timestamp.ts';
import { compareNumerics, toNumeric, type Numeric } from '../numeric.ts';
import type { PorcupineOperation } from './porcupine-operation.ts';
import { formatField, isGoStruct, parseStruct } from './porcupine-struct.ts';
import { RowReader } from './csv/row-reader.ts';
import { isTimedOperation, findTimeFields, type Fields } from './timed-operation.ts';

/**
 * Go's maximum int64, rounded down as a double prints it. A return time at or above this means that
 * the call never returned.
 */
const NEVER_RETURNS = 9223372036854775000n;

/** Spreadsheets write `0,5` in many languages. `1,250` could also mean 1250, so it does not match. */
const DECIMAL_COMMA = /^(?![1-9]\d{0,2},\d{3}$)(\d+),(\d+)$/;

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

/** The fields that `splitbrain export` writes into `Metadata`. */
const METADATA_FIELDS: readonly string[] = ['process', 'client', 'callus', 'returnus'];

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
  readonly #options: ReaderOptions;
  #elements: JsonElements | CsvRows | undefined;
  readonly #operations: PorcupineOperation[] = [];
  readonly #rows: RowReader;
  /** Whether the first operation has dates for times. Dates and numbers cannot be compared. */
  #hasDates: boolean | undefined;
  /** Whether a time can only be parsed together with the others. It is 0 until then. */
  #hasLocalTimes = false;
  /** The names of the start and the end, as the file spells them. */
  #timeNames: readonly string[] | undefined;
  #isEtcd = true;
  /** Whether every record is a Porcupine struct whose `ClientId` has Go's default of 0. */
  #hasDefaultIds = true;

  constructor(builder: HistoryBuilder, options: ReaderOptions) {
    this.#builder = builder;
    this.#options = options;
    this.#rows = new RowReader(options.fields);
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
    this.notes.push(...this.#rows.finish(this.#builder));
    // `splitbrain export` lists the faults under `annotations`.
    if (this.#elements instanceof JsonElements)
      this.#options.fields.noteWrapper(
        this.#elements.wrapperFields.filter((name) => name !== 'annotations'),
      );
    if (this.#elements instanceof CsvRows) this.notes.push(...this.#elements.warnings);
    const timed = this.#hasLocalTimes ? this.#resolveLocalTimes() : this.#operations;
    let operations = this.#isEtcd ? completeEtcdOperations(timed) : timed;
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
    const { file, fields } = this.#options;
    if (!/^\s*[[{]/.test(start) && startsWithCsvHeader(start, fields)) {
      const rows = new CsvRows(file, fields, (row, { line, column }) => {
        this.#parseOperation(row, line, column, (name) => rows.getOriginalName(name));
      });
      return rows;
    }
    if (/^\s*["\p{L}]/u.test(start))
      throw new HistoryError(
        { file, line: 1, column: 1 },
        'no line is a header that names the operation and its start',
        'a CSV header such as: client, op, key, value, start, end',
        'Map other column names, as in --field began=start. A duration cannot replace the end.',
      );
    return new JsonElements(file, ({ text, line, column }) => {
      const parsed = tryNativeParse(text) ?? new JsonParser(text, file, line, column).parse();
      const record = parsed as Fields;
      this.#parseOperation(normalizeFieldNames(record), line, column, spellAsIn(record));
    });
  }

  /** Parses one operation. `originalName` returns a field's name as the file spells it. */
  #parseOperation(record: Fields, line: number, column: number, originalName: Spell): void {
    const position = { file: this.#options.file, line, column };
    const reader = this.#options.fields;
    const named = reader.map(record, originalName, position);
    const row = isTimedOperation(named)
      ? this.#rows.parse(named, position, originalName)
      : undefined;
    const fields = row?.fields ?? withStructNames(named);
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
    const written = [fields['call'], fields['return']] as const;
    if (call === undefined || returns === undefined)
      throwInvalidTimes(position, name, findTimeFields(named).map(originalName), written, false);
    if (this.#hasLocalTimes) this.#timeNames ??= findTimeFields(named).map(originalName);
    else if (compareNumerics(call, returns) > 0)
      throwInvalidTimes(position, name, findTimeFields(named).map(originalName), written, true);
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
        : parseStruct(fields, { name, position, reader, fail }));
    if (row === undefined) {
      const mapped = (['key', 'status'] as const).filter((role) => reader.maps(role));
      reader.noteUnused(fields, [...STRUCT_FIELDS, ...mapped], originalName);
      if (isRecord(fields['metadata']))
        reader.noteRecord(
          fields['metadata'],
          METADATA_FIELDS,
          position,
          `${originalName('metadata')}.`,
        );
      if (isEtcd) this.#noteEtcdFields(fields, position);
    }
    const unused = reader.cells.take();
    if (request === null) {
      this.skipped++;
      return;
    }
    if (isGoStruct(fields['input'])) this.dialect = { initial: '' };
    const metadata = (fields['metadata'] ?? {}) as Fields;
    reader.isOwnExport ||= 'callUs' in metadata;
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
      written,
      unused,
      callUs: timeUs('callUs'),
      returnUs: timeUs('returnUs'),
      line,
      column,
    });
  }

  /** The format defines these fields, and only a condition can change the verdict. */
  #noteEtcdFields(fields: Fields, position: SourcePlace): void {
    const reader = this.#options.fields;
    const unchecked = listUncheckedEtcdFields(fields['input'], fields['output']);
    reader.noteWrapper(Object.keys(unchecked).filter((name) => (unchecked[name] ?? null) !== null));
    const conditions = unchecked['Conditions'];
    if (Array.isArray(conditions) && conditions.length > 0 && !reader.getRole('conditions'))
      this.#builder.addGap(
        'operations',
        `the field "Conditions" on line ${position.line!} was not checked (pass ${formatFieldOption('Conditions', 'ignore')} to check the history without it)`,
      );
  }

  /**
   * Parses a time: a number, a date, or an int64 as a string. Returns undefined if it is invalid or
   * mixes dates with numbers.
   */
  #parseTime(value: unknown): Numeric | undefined {
    const number = toNumeric(
      typeof value === 'string' ? value.replace(DECIMAL_COMMA, '$1.$2') : value,
    );
    if (number !== undefined && normalizeReturnTime(number) === Infinity) return number;
    this.#hasDates ??= number === undefined;
    if (!this.#hasDates) return number;
    const date = number === undefined ? timeOf(value) : undefined;
    if (date !== undefined) return toNanoseconds(date);
    if (!isLocalTime(value)) return undefined;
    this.#hasLocalTimes = true;
    return 0;
  }

  #resolveLocalTimes(): PorcupineOperation[] {
    const written = this.#operations.flatMap(({ written: texts, return: end, line }, index) =>
      texts
        .slice(0, end === Infinity ? 1 : 2)
        .map((text, isEnd) => ({ text: String(text), line, event: 2 * index + isEnd })),
    );
    const times = parseLocalTimes(written, this.#options).map(toNanoseconds);
    let next = 0;
    return this.#operations.map((operation, index) => {
      const [call, end] = [
        times[next++]!,
        operation.return === Infinity ? Infinity : times[next++]!,
      ];
      const position = { file: this.#options.file, line: operation.line, column: operation.column };
      if (end < call)
        throwInvalidTimes(
          position,
          `operation ${index}`,
          this.#timeNames!,
          operation.written,
          true,
        );
      return { ...operation, call, return: end };
    });
  }
}

function throwInvalidTimes(
  position: SourcePlace,
  name: string,
  [begin, end]: readonly string[],
  written: readonly unknown[],
  isBackward: boolean,
): never {
  throw new HistoryError(
    position,
    `${name} ${isBackward ? 'ends before it starts' : 'has a missing or invalid time'}: "${begin}" is ${formatField(written[0])}, "${end}" is ${formatField(written[1])}`,
    'numbers in one unit, or times such as 2026-01-31T23:59:58, 31.01.2026 23:59:58 or 23:59:58, with the end not before the start',
    isBackward
      ? 'Take both times from the same clock, on one machine.'
      : `Use the same format for both times, without commas in numbers. Omit "${end}" for an operation that never completed.`,
  );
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

/** Gives mapped fields the names that they have in Porcupine's struct. */
function withStructNames(fields: Fields): Fields {
  const { client, start, end, ...rest } = fields;
  if ((client ?? start ?? end) === undefined) return fields;
  return { clientid: client, call: start, return: end, ...rest };
}

function normalizeReturnTime(time: Numeric | undefined): Numeric | undefined {
  return time !== undefined && compareNumerics(time, NEVER_RETURNS) >= 0 ? Infinity : time;
}
