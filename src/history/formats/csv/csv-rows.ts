// Not csv-parse: most of this reader detects headers and maps columns, which would still be needed.
import { scanRow } from './csv-cells.ts';
import { HistoryError } from '../../history-error.ts';
import { JsonParser } from '../json/json-parser.ts';
import { checkLength } from '../../limits.ts';
import { COLUMNS, isTimedOperation, type Fields } from '../timed-operation.ts';

const SEPARATORS = [',', ';', '\t'];
/** A title, an empty line or `sep=;` may stand above the head. */
const MOST_LINES_ABOVE = 5;
/** Cells of these columns that are empty say that there was nothing; any other one leaves its field out. */
const ANSWERS: readonly string[] = [...COLUMNS.value, ...COLUMNS.answer];
/** These fields stay without a value, so that an error about them has the name of the column. */
const REQUIRED: readonly string[] = [...COLUMNS.name, ...COLUMNS.begin, ...COLUMNS.end];
const KNOWN: readonly string[] = Object.values(COLUMNS).flat();
const LINE_BREAK = /\r*\n|\r/;

interface Head {
  readonly separator: string;
  /** As the table has them. */
  readonly columns: readonly string[];
  /** Names as `withLowerNames` gives them. */
  readonly names: readonly string[];
}

/** Whether a text begins as a table of operations: a line of names, among them an operation's name and its beginning. */
export function beginsAsTable(text: string): boolean {
  return text.split(LINE_BREAK, MOST_LINES_ABOVE).some((line) => headOf(line) !== undefined);
}

function headOf(line: string): Head | undefined {
  for (const separator of SEPARATORS) {
    const scan = scanRow(`${line.replace(/^\ufeff/, '')}\n`, 0, separator);
    if (scan.kind !== 'row') continue;
    const columns = scan.cells.map((cell, index) => (cell === '' ? `#${index + 1}` : cell));
    const names = columns.map((column) => column.toLowerCase().replaceAll(/[\s_-]+/g, ''));
    if (names.length > 2 && isTimedOperation(Object.fromEntries(names.map((name) => [name, null]))))
      return { separator, columns, names };
  }
  return undefined;
}

/** Cuts a table (RFC 4180, also with `;` or tabs) into operations, chunk by chunk. */
export class CsvRows {
  readonly #file: string | undefined;
  readonly #each: (fields: Fields, place: { line: number; column: number }) => void;
  #head: Head | undefined;
  #text = '';
  /** The line that the text begins with. */
  #line = 1;
  #shortRows = 0;
  #firstShortRow = '';

  constructor(
    file: string | undefined,
    each: (fields: Fields, place: { line: number; column: number }) => void,
  ) {
    this.#file = file;
    this.#each = each;
  }

  /** A column's name as the table has it. */
  spelled(name: string): string {
    return this.#head?.columns[this.#head.names.indexOf(name)] ?? name;
  }

  get line(): number {
    return this.#line;
  }

  get warnings(): string[] {
    if (this.#shortRows === 0) return [];
    const more = this.#shortRows > 1 ? ` (${this.#shortRows} rows are too short)` : '';
    return [`Warning: ${this.#firstShortRow}${more}. Missing cells were read as empty.`];
  }

  /** @throws HistoryError when a row does not fit the columns. */
  push(text: string): void {
    this.#text += text;
    const head = this.#head ?? this.#findHead();
    if (head === undefined) return;
    let start = 0;
    for (;;) {
      const scan = scanRow(this.#text, start, head.separator);
      if (scan.kind === 'incomplete') break;
      if (scan.kind === 'stray text')
        this.#refuse(
          `the cell in the column ${this.#nameOf(scan.cell)} goes on after its closing quote`,
          'a separator',
          'Put the whole cell in quotes, and double each quote inside it.',
        );
      this.#row(head, scan.cells);
      this.#line += this.#text.slice(start, scan.end).split(LINE_BREAK).length - 1;
      start = scan.end;
    }
    this.#text = this.#text.slice(start);
    checkLength(this.#text.length, { file: this.#file, line: this.#line });
  }

  /** @throws HistoryError when a quoted cell is still open. */
  end(): void {
    this.push('\n');
    if (this.#head === undefined || this.#text === '') return;
    const scan = scanRow(this.#text, 0, this.#head.separator);
    this.#refuse(
      `a quoted cell that does not end, in the column ${this.#nameOf(scan.kind === 'row' ? 0 : scan.cell)}`,
      'a closing quote',
      'Is the file truncated? Write it again.',
    );
  }

  /** Consumes the lines up to the head. */
  #findHead(): Head | undefined {
    while (this.#head === undefined) {
      const end = LINE_BREAK.exec(this.#text);
      if (end === null) return undefined;
      this.#head = headOf(this.#text.slice(0, end.index));
      const { names = [] } = this.#head ?? {};
      const twice = names.findIndex((name, at) => KNOWN.includes(name) && names.indexOf(name) < at);
      if (twice >= 0)
        this.#refuse(
          `the column ${this.#nameOf(twice)} occurs twice`,
          'a name of its own for each column',
          'Rename or remove one of them.',
        );
      this.#text = this.#text.slice(end.index + end[0].length);
      this.#line++;
    }
    return this.#head;
  }

  #row({ names, separator }: Head, cells: readonly string[]): void {
    if (cells.every((cell) => cell === '')) return;
    const extra = cells.slice(names.length).find((cell) => cell !== '');
    if (extra !== undefined)
      this.#refuse(
        `the cell ${JSON.stringify(extra)} has no column`,
        `${names.length} cells, as in the first line`,
        `Put quotes around each cell that contains ${JSON.stringify(separator)}.`,
      );
    const lacking = names.findIndex((name, at) => at >= cells.length && KNOWN.includes(name));
    if (lacking >= 0 && this.#shortRows++ === 0)
      this.#firstShortRow = `line ${this.#line} has no cell for the column ${this.#nameOf(lacking)}`;
    const fields: Record<string, unknown> = {};
    names.forEach((name, index) => {
      const cell = cells[index] ?? '';
      if (cell !== '') fields[name] = this.#value(cell);
      else if (ANSWERS.includes(name)) fields[name] = null;
      else if (REQUIRED.includes(name)) fields[name] = undefined;
    });
    this.#each(fields, { line: this.#line, column: 1 });
  }

  /** JSON, as `export` writes it and numbers are; anything else is a text. */
  #value(cell: string): unknown {
    if (/^(?:true|false|null)$/i.test(cell)) return JSON.parse(cell.toLowerCase()) as unknown;
    if (!/^[-\d["{]/.test(cell)) return cell;
    try {
      return new JsonParser(cell, this.#file, this.#line).parse();
    } catch {
      return cell;
    }
  }

  #nameOf(index: number): string {
    return JSON.stringify(this.#head?.columns[index] ?? `#${index + 1}`);
  }

  #refuse(problem: string, expected: string, fix: string): never {
    throw new HistoryError({ file: this.#file, line: this.#line }, problem, expected, fix);
  }
}
