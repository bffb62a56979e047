import type { Buffer } from 'node:buffer';
import { EdnParser } from './edn/edn-parser.ts';
import { recordEvent, type EventOptions } from './event-record.ts';
import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError } from '../history-error.ts';
import { checkLength } from '../limits.ts';
import { parseTimestamp } from './timestamp.ts';

/**
 * Matches an event line: an optional logger prefix, then the process, the type, the function and
 * the rest.
 */
const EVENT =
  /^(.*?\bjepsen\.[\w.]+\s*[-:]?\s+)?\s*(:?[\w-]+)\s+:(invoke|ok|fail|info)\s+:?(\S+)(?:\s+(.*?))?\s*$/;
const DATE = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:[.,]\d+)?/;
/**
 * Matches lines that start like an event. A truncated event is an error, whereas other log lines
 * are skipped.
 */
const EVENT_START = /^(?:.*\bjepsen\.util\s*[-:]?\s+)?\s*\d+\s+:?|^INFO?\s*(?:jepsen\S*)?\s*$/;
const EVENT_INSIDE = /(?:^|\s)\d+\s+:(?:invoke|ok|fail|info)\s+:/;

/**
 * Reads Jepsen's text logs: `history.txt` (`0<tab>:invoke<tab>:write<tab>4`), and `jepsen.log` of
 * any version, where events follow a logger prefix. Lines from other loggers are skipped and
 * counted.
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
    for (const line of lines) this.#parseLine(line);
  }

  end(): void {
    if (this.#carry !== '') this.#parseLine(this.#carry);
  }

  #parseLine(text: string): void {
    this.#line++;
    if (text.trim() === '') return;
    const match = EVENT.exec(text);
    if (match === null) {
      if (EVENT_START.test(text))
        throw new HistoryError(
          { file: this.#options.file, line: this.#line, column: 1 },
          'this jepsen.util line is not a valid event',
          '<process> :invoke|:ok|:fail|:info :<f> <value>, separated by tabs',
          'The file may be truncated. Correct the line, or remove it.',
        );
      if (EVENT_INSIDE.test(text))
        this.#builder.addGap(
          'operations',
          `line ${this.#line} looks like an event but could not be read`,
        );
      this.skipped++;
      return;
    }
    const [, before, process, type, f, rest] = match;
    // Nemesis events have free-form values and are not part of the history, so they are not parsed.
    if (/^:?nemesis$/.test(process!)) {
      this.skipped++;
      return;
    }
    const { value, error } = this.#parseOutcome(type!, rest ?? 'nil', text);
    const time = parseTimestamp(DATE.exec(before ?? '')?.[0]);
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

  /** Parses the value and the error that follows it. Older logs have only one of the two. */
  #parseOutcome(type: string, rest: string, text: string): { value: unknown; error: unknown } {
    const parser = new EdnParser(this.#options.file, this.#line, text.lastIndexOf(rest) + 1);
    parser.push(rest, true);
    const first = parser.form();
    const more = parser.rest().trim();
    if (more !== '') return { value: first, error: more.replace(/^:(?=\S+$)/, '') };
    const isError = rest.startsWith(':') && type !== 'invoke' && type !== 'ok';
    return isError ? { value: undefined, error: first } : { value: first, error: undefined };
  }
}
