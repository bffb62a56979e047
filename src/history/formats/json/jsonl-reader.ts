// Overview: Reads histories in JSON. For JSON Lines, line-shapes.ts learns the layout of the first
// lines, and jsonl-scanner.ts then matches further lines against those templates without allocating
// objects. Any other line goes to json-parser.ts, which keeps 64-bit integers exact.
// json-elements.ts splits arrays and multi-line objects.

import { Buffer } from 'node:buffer';
import type { ReaderOptions } from '../event-record.ts';
import type { HistoryBuilder } from '../../history-builder.ts';
import { HistoryError } from '../../history-error.ts';
import { recordJsonEvent } from './json-event.ts';
import { JsonParser } from './json-parser.ts';
import { AnonymousProcesses } from '../../interpret/anonymous-processes.ts';
import { checkLength } from '../../limits.ts';
import { JsonlScanner } from './jsonl-scanner.ts';

const NEWLINE = 0x0a;
const LINE_END = Buffer.from('\n');
/** Matches a Markdown code fence or a comment. */
const NO_EVENT = /^\s*(?:```\w*\s*$|\/\/|#|;)/;

/**
 * Reads JSON Lines from chunks of bytes. Lines with a known layout are scanned without allocating
 * objects, and all others go through the JSON parser. Nemesis events are counted in `skipped`.
 */
export class JsonlReader {
  skipped = 0;
  readonly #builder: HistoryBuilder;
  readonly #options: ReaderOptions;
  readonly #nameless: AnonymousProcesses;
  readonly #scanner: JsonlScanner;
  /** The chunks of an incomplete line. */
  #carry: Buffer[] = [];
  #length = 0;

  constructor(builder: HistoryBuilder, options: ReaderOptions) {
    this.#builder = builder;
    this.#options = options;
    this.#nameless = new AnonymousProcesses(builder);
    this.#scanner = new JsonlScanner(builder, options.fields);
  }

  get line(): number {
    return this.#scanner.line + 1;
  }

  push(chunk: Buffer): void {
    const end = chunk.lastIndexOf(NEWLINE) + 1;
    let start = 0;
    if (this.#carry.length > 0 && end > 0) {
      start = chunk.indexOf(NEWLINE) + 1;
      this.#appendCarry(chunk.subarray(0, start));
      this.#flushCarry();
    }
    this.#readLines(chunk, start, end);
    if (end < chunk.length) this.#appendCarry(chunk.subarray(end));
  }

  end(): void {
    if (this.#carry.length === 0) return;
    this.#appendCarry(LINE_END);
    this.#flushCarry();
  }

  #appendCarry(piece: Buffer): void {
    this.#carry.push(Buffer.from(piece));
    this.#length += piece.length;
    checkLength(this.#length, { file: this.#options.file, line: this.line });
  }

  #flushCarry(): void {
    const line = Buffer.concat(this.#carry);
    this.#carry = [];
    this.#length = 0;
    this.#readLines(line, 0, line.length);
  }

  /** Records the complete lines in `bytes[start, end)`. */
  #readLines(bytes: Buffer, start: number, end: number): void {
    const scans = this.#options.independent !== true;
    for (let at = start; at < end;) {
      if (scans && !this.#nameless.hasAssigned) at = this.#scanner.scan(bytes, at, end);
      if (at === end) return;
      const newline = bytes.indexOf(NEWLINE, at);
      this.#scanner.line++;
      this.#parse(bytes.toString('utf8', at, newline), this.#scanner.line);
      if (scans) this.#scanner.learn(bytes.subarray(at, newline + 1));
      at = newline + 1;
    }
  }

  #parse(text: string, line: number): void {
    if (text.trim() === '' || NO_EVENT.test(text)) return;
    // Files that were joined keep their byte-order marks.
    const parser = new JsonParser(text.replace(/^\ufeff/, ''), this.#options.file, line);
    const value = parser.parse();
    const position = { line, column: text.search(/\S/) + 1 };
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw new HistoryError(
        { file: this.#options.file, line, column: 1 },
        'the line is not a JSON object',
        '{"process": 0, "type": "invoke", "f": "read", ...}',
        'Write one event per line, or all events as one JSON array.',
      );
    const object = value as Record<string, unknown>;
    const { timeText } = parser;
    if (!recordJsonEvent(this.#builder, object, timeText, position, this.#options, this.#nameless))
      this.skipped++;
  }
}
