// Overview: Reads histories that have one whole operation per row. This file scans RFC 4180 cells,
// and detects the header and the separator. row-reader.ts finds the columns by name,
// and parses status words and HTTP codes.

// Not `csv-parse`, which takes 2.5 times as long to split a million rows.

import type { FieldReader } from '../../fields/field-reader.ts';
import { normalizeFieldName } from '../../fields/field-roles.ts';
import { HistoryError } from '../../history-error.ts';
import { JsonParser } from '../json/json-parser.ts';
import { checkLength, MAX_EVENT_LENGTH } from '../../limits.ts';
import { findRounding, Points, Spellings } from './ambiguous-numbers.ts';
import { COLUMNS, isTimedOperation, type Fields } from '../timed-operation.ts';

/** The result of scanning one CSV row. */
type RowScan =
  | { readonly kind: 'row'; readonly cells: string[]; readonly end: number }
  /** The text ends before the row does. */
  | { readonly kind: 'incomplete' }
  /** The text ends inside this quoted cell. */
  | { readonly kind: 'open quote'; readonly cell: number }
  /** The closing quote of this cell is followed by something other than a separator. */
  | { readonly kind: 'stray text'; readonly cell: number };

const SEPARATORS = [',', ';', '\t'];
/**
 * The number of lines searched for the header, because a title, an empty line or `sep=;` may
 * precede it.
 */
const MAX_HEADER_LINES = 5;
/**
 * An empty cell in these columns means null. In any other column it means that the field is absent.
 */
const RESULT_COLUMNS: readonly string[] = [...COLUMNS.value, ...COLUMNS.result];
/**
 * These fields are set to undefined when empty, so that an error about them can name the column.
 */
const REQUIRED: readonly string[] = [...COLUMNS.name, ...COLUMNS.begin, ...COLUMNS.end];
const VALUE_COLUMNS: readonly string[] = [...COLUMNS.argument, ...RESULT_COLUMNS];
const TIME_COLUMNS: readonly string[] = [...COLUMNS.begin, ...COLUMNS.end];
const NAME_COLUMNS: readonly string[] = [...COLUMNS.key, ...COLUMNS.client];
const KNOWN: readonly string[] = Object.values(COLUMNS).flat();
const LINE_BREAK = /\r*\n|\r/;

interface Header {
  readonly separator: string;
  /** The column names as the file spells them. */
  readonly columns: readonly string[];
  /** The column names in lower case and without separators. */
  readonly names: readonly string[];
  /** The same, with the role in place of each mapped name. */
  readonly roles: readonly string[];
}

/**
 * Whether the text starts with a CSV header that has columns for the operation name and the start
 * time.
 */
export function startsWithCsvHeader(text: string, reader: FieldReader): boolean {
  return text
    .split(LINE_BREAK, MAX_HEADER_LINES)
    .some((line) => parseHeader(line, reader) !== undefined);
}

function parseHeader(line: string, reader: FieldReader): Header | undefined {
  for (const separator of SEPARATORS) {
    const scan = scanRow(`${line}\n`, 0, separator);
    if (scan.kind !== 'row') continue;
    const columns = scan.cells.map((cell, index) => (cell === '' ? `#${index + 1}` : cell));
    const names = columns.map(normalizeFieldName);
    const roles = names.map((name) => reader.getRole(name) ?? name);
    if (names.length > 2 && isTimedOperation(Object.fromEntries(roles.map((role) => [role, null]))))
      return { separator, columns, names, roles };
  }
  return undefined;
}

/** A streaming parser that splits CSV (RFC 4180, also with `;` or tabs) into operations. */
export class CsvRows {
  readonly #file: string | undefined;
  readonly #reader: FieldReader;
  readonly #each: (fields: Fields, position: { line: number; column: number }) => void;
  #header: Header | undefined;
  #text = '';
  /** The line number at the start of `#text`. */
  #line = 1;
  /** An unfinished row is scanned again once it has doubled, so that a long one takes linear time. */
  #nextScanLength = 0;
  #shortRows = 0;
  #firstShortRow = '';
  readonly #spellings: Spellings[] = [];
  readonly #timePoints = new Points();
  readonly #valuePoints = new Points();

  constructor(
    file: string | undefined,
    reader: FieldReader,
    each: (fields: Fields, position: { line: number; column: number }) => void,
  ) {
    this.#file = file;
    this.#reader = reader;
    this.#each = each;
  }

  /** Returns a column's name as the file spells it. */
  getOriginalName(name: string): string {
    return this.#header?.columns[this.#header.names.indexOf(name)] ?? name;
  }

  get line(): number {
    return this.#line;
  }

  get warnings(): string[] {
    if (this.#shortRows === 0) return [];
    const more = this.#shortRows > 1 ? ` (${this.#shortRows} rows are too short)` : '';
    return [`Warning: ${this.#firstShortRow}${more}. Missing cells were read as empty.`];
  }

  /**
   * Parses a chunk of text.
   * @throws HistoryError if a row does not match the header.
   */
  push(text: string): void {
    this.#text += text;
    if (this.#text.length >= this.#nextScanLength) this.#readRows(false);
  }

  #readRows(isLast: boolean): void {
    const head = this.#header ?? this.#findHeader();
    if (head === undefined) return;
    let start = 0;
    for (;;) {
      const scan = scanRow(this.#text, start, head.separator);
      if (scan.kind === 'open quote' && (isLast || this.#text.length - start > MAX_EVENT_LENGTH))
        this.#fail(
          `unterminated quoted cell in the column ${this.#formatColumn(scan.cell)}`,
          isLast ? 'a closing quote' : 'a closing quote within 64 MB',
          'Close the quote. If the file is truncated, export it again.',
        );
      if (scan.kind === 'incomplete' || scan.kind === 'open quote') break;
      if (scan.kind === 'stray text')
        this.#fail(
          `the cell in the column ${this.#formatColumn(scan.cell)} has text after its closing quote`,
          'a separator',
          'Put the whole cell in quotes, and double each quote inside it.',
        );
      this.#emitRow(head, scan.cells);
      this.#line += this.#text.slice(start, scan.end).split(LINE_BREAK).length - 1;
      start = scan.end;
    }
    this.#text = this.#text.slice(start);
    checkLength(this.#text.length, { file: this.#file, line: this.#line });
    this.#nextScanLength = Math.min(2 * this.#text.length, MAX_EVENT_LENGTH + 1);
  }

  /**
   * Parses the last row.
   * @throws HistoryError if a quoted cell is not terminated.
   */
  end(): void {
    this.#text += '\n';
    this.#readRows(true);
    const ambiguity = this.#timePoints.finish() ?? this.#valuePoints.finish();
    if (ambiguity !== undefined) throw new HistoryError({ file: this.#file }, ...ambiguity);
  }

  /** Consumes lines up to and including the header. */
  #findHeader(): Header | undefined {
    while (this.#header === undefined) {
      const end = LINE_BREAK.exec(this.#text);
      if (end === null) return undefined;
      this.#header = parseHeader(this.#text.slice(0, end.index), this.#reader);
      const { names = [], roles = [] } = this.#header ?? {};
      const twice = names.findIndex(
        (name, at) => KNOWN.includes(roles[at]!) && names.indexOf(name) < at,
      );
      if (twice >= 0)
        this.#fail(
          `the column ${this.#formatColumn(twice)} occurs twice`,
          'unique column names',
          'Rename or remove one of them.',
        );
      this.#text = this.#text.slice(end.index + end[0].length);
      this.#line++;
    }
    return this.#header;
  }

  #emitRow({ names, roles, separator }: Header, cells: readonly string[]): void {
    if (cells.every((cell) => cell === '')) return;
    // Files that were joined repeat their header, each with its byte-order mark.
    if (
      cells.length === names.length &&
      cells.every((cell, at) => normalizeFieldName(cell || `#${at + 1}`) === names[at])
    )
      return;
    const extra = cells.slice(names.length).find((cell) => cell !== '');
    if (extra !== undefined)
      this.#fail(
        `the cell ${JSON.stringify(extra)} has no column`,
        `${names.length} cells, as in the header`,
        `Put quotes around each cell that contains ${JSON.stringify(separator)}.`,
      );
    const lacking = roles.findIndex((role, at) => at >= cells.length && KNOWN.includes(role));
    if (lacking >= 0 && this.#shortRows++ === 0)
      this.#firstShortRow = `line ${this.#line} has no cell for the column ${this.#formatColumn(lacking)}`;
    const fields: Record<string, unknown> = {};
    names.forEach((name, index) => {
      const cell = cells[index] ?? '';
      if (cell !== '') fields[name] = this.#readCell(cell, index, roles[index]!);
      else if (RESULT_COLUMNS.includes(roles[index]!)) fields[name] = null;
      else if (REQUIRED.includes(roles[index]!) || roles[index] !== name) fields[name] = undefined;
    });
    this.#each(fields, { line: this.#line, column: 1 });
  }

  #readCell(cell: string, column: number, role: string): unknown {
    const value = this.#parseCell(cell);
    if (typeof value !== 'number') return value;
    if (this.#header!.separator !== ',') {
      if (TIME_COLUMNS.includes(role)) this.#timePoints.add(cell);
      else if (VALUE_COLUMNS.includes(role)) this.#valuePoints.add(cell);
    }
    if (!/[.e]/i.test(cell)) return value;
    // Programs give an exponent a sign or a point, so 12e45 is a hash.
    if (/^\d+e\d+$/i.test(cell)) return cell;
    const ambiguity =
      (KNOWN.includes(role) ? findRounding(cell) : undefined) ??
      (VALUE_COLUMNS.includes(role)
        ? (this.#spellings[column] ??= new Spellings()).add(cell, value)
        : undefined);
    if (ambiguity !== undefined) {
      const [problem, expected, fix] = ambiguity;
      this.#fail(`the column ${this.#formatColumn(column)} ${problem}`, expected, fix);
    }
    return NAME_COLUMNS.includes(role) && String(value) !== cell ? cell : value;
  }

  /**
   * Parses a cell as JSON if possible, which covers numbers and the output of `export`. Any other
   * cell is a string.
   */
  #parseCell(cell: string): unknown {
    if (/^(?:true|false|null)$/i.test(cell)) return JSON.parse(cell.toLowerCase()) as unknown;
    if (!/^[-\d["{]/.test(cell)) return cell;
    try {
      return new JsonParser(cell, this.#file, this.#line).parse();
    } catch {
      return cell;
    }
  }

  #formatColumn(index: number): string {
    return JSON.stringify(this.#header?.columns[index] ?? `#${index + 1}`);
  }

  #fail(problem: string, expected: string, fix: string): never {
    throw new HistoryError({ file: this.#file, line: this.#line }, problem, expected, fix);
  }
}

/**
 * Scans the row that starts at `start` and ends with a line break (RFC 4180). A quote is special
 * only at the start of a cell, so `5" disk` is plain text. `end` is the offset after the line
 * break.
 */
function scanRow(text: string, start: number, separator: string): RowScan {
  const cells: string[] = [];
  const isPadding = (at: number): boolean =>
    text[at] === ' ' || (text[at] === '\t' && separator !== '\t');
  const endsCell = (at: number): boolean =>
    at >= text.length || text[at] === separator || text[at] === '\n' || text[at] === '\r';
  for (let at = start; ; at++) {
    const cell = cells.length;
    while (isPadding(at)) at++;
    const from = at;
    if (text[at] === '"') {
      do at = text.indexOf('"', at + 1) + 1;
      while (at > 0 && text[at] === '"');
      if (at === 0) return { kind: 'open quote', cell };
      cells.push(text.slice(from + 1, at - 1).replaceAll('""', '"'));
      while (isPadding(at)) at++;
      if (!endsCell(at)) return { kind: 'stray text', cell };
    } else {
      while (!endsCell(at)) at++;
      cells.push(text.slice(from, at).trim());
    }
    if (text[at] === separator) continue;
    // A CR at the end of the chunk may be the first half of a CRLF.
    while (text[at] === '\r' && (text[at + 1] === '\r' || text[at + 1] === '\n')) at++;
    if (at >= text.length || (text[at] === '\r' && at + 1 === text.length))
      return { kind: 'incomplete' };
    return { kind: 'row', cells, end: at + 1 };
  }
}
