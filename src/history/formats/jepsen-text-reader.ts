import type { Buffer } from 'node:buffer';
import { EdnParser } from './edn/edn-parser.ts';
import { recordEvent } from './event-record.ts';
import type { EventOptions } from './event-record.ts';
import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError } from '../history-error.ts';
import { checkLength } from '../limits.ts';
import { momentOf } from './moment.ts';

/** What a logger puts before an operation, and the operation: process, type, function, and what follows them. */
const EVENT =
  /^(.*?\bjepsen\.[\w.]+\s*[-:]?\s+)?\s*(:?[\w-]+)\s+:(invoke|ok|fail|info)\s+:?(\S+)(?:\s+(.*?))?\s*$/;
const DATE = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:[.,]\d+)?/;
/** Lines that must be operations: a cut one is not skipped like another logger's. */
const MEANT = /^(?:.*\bjepsen\.util\s*[-:]?\s+)?\s*\d+\s+:?|^INFO?\s*(?:jepsen\S*)?\s*$/;

/**
 * Reads the lines that Jepsen writes for people, in `history.txt` (`0<tab>:invoke<tab>:write<tab>4`) and after a logger's words
 * in `jepsen.log`, whichever version's. Lines of other loggers are skipped and counted.
 */
export class JepsenTextReader {
  skipped = 0;
  readonly #builder: HistoryBuilder;
  readonly #options: EventOptions;
  #carry = '';
  #line = 0;

  constructor(builder: HistoryBuilder, options: EventOptions) {
    this.#builder = builder;
    this.#options = options;
  }

  get line(): number {
    return this.#line + 1;
  }

  push(chunk: Buffer): void {
    const lines = (this.#carry + chunk.toString('utf8')).split('\n');
    this.#carry = lines.pop()!;
    checkLength(this.#carry.length, { file: this.#options.file, line: this.line });
    for (const line of lines) this.#lineOf(line);
  }

  end(): void {
    if (this.#carry !== '') this.#lineOf(this.#carry);
  }

  #lineOf(text: string): void {
    this.#line++;
    if (text.trim() === '') return;
    const match = EVENT.exec(text);
    if (match === null) {
      if (MEANT.test(text))
        throw new HistoryError(
          { file: this.#options.file, line: this.#line, column: 1 },
          'a jepsen.util line that is not an event',
          '<process> :invoke|:ok|:fail|:info :<f> <value>, separated by tabs',
          'Is the file truncated? Correct the line, or remove it.',
        );
      this.skipped++;
      return;
    }
    const [, before, process, type, f, rest] = match;
    // What the nemesis did is told in any words, and is no part of the history.
    if (/^:?nemesis$/.test(process!)) {
      this.skipped++;
      return;
    }
    const { value, error } = this.#outcome(type!, rest ?? 'nil', text);
    const time = momentOf(DATE.exec(before ?? '')?.[0]);
    const recorded = recordEvent(
      this.#builder,
      {
        process: /^\d+$/.test(process!) ? Number(process) : process!.replace(/^:/, ''),
        type,
        f,
        key: undefined,
        value,
        error,
        timeUs: time?.us ?? NaN,
        restUs: time?.restUs,
        line: this.#line,
      },
      this.#options,
    );
    if (!recorded) this.skipped++;
  }

  /** The value, and after it the error; older logs have one of the two. */
  #outcome(type: string, rest: string, text: string): { value: unknown; error: unknown } {
    const parser = new EdnParser(this.#options.file, this.#line, text.lastIndexOf(rest) + 1);
    parser.push(rest, true);
    const first = parser.form();
    const more = parser.rest().trim();
    if (more !== '') return { value: first, error: more.replace(/^:(?=\S+$)/, '') };
    const isError = rest.startsWith(':') && type !== 'invoke' && type !== 'ok';
    return isError ? { value: undefined, error: first } : { value: first, error: undefined };
  }
}
