import type { Buffer } from 'node:buffer';
import { isRecord } from '../../util/index.ts';
import { readEventFields } from '../fields/event-fields.ts';
import { EdnParser } from './edn/edn-parser.ts';
import { recordEvent, type ReaderOptions } from './event-record.ts';
import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError } from '../history-error.ts';
import { checkLength } from '../limits.ts';
import type { Fields } from './timed-operation.ts';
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
const EVENT_START =
  /^(?:.*\bjepsen\.(?:util|print)\s*[-:]?\s+\d+(?:\s+:|\s*$)|INFO?\s*(?:jepsen\S*)?\s*$)/;
const BARE_EVENT_START = /^\s*\d+\s/;
/** Matches the first line of a log message, which has a level near its start. */
const MESSAGE_START = /^(?:\S+\s+){0,3}\[?(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;
const EVENT_INSIDE = /(?:^|\s)\d+\s+:(?:invoke|ok|fail|info)\s+:/;

/**
 * Reads Jepsen's text logs: `history.txt` (`0<tab>:invoke<tab>:write<tab>4`), and `jepsen.log` of
 * any version, where events follow a logger prefix. Lines from other loggers are skipped and
 * counted.
 */
export class JepsenTextReader {
  skipped = 0;
  readonly #builder: HistoryBuilder;
  readonly #options: ReaderOptions;
  #carry = '';
  #line = 0;
  /** Whether a line without a logger prefix continues a message, such as the printed results. */
  #isInMessage = false;

  constructor(builder: HistoryBuilder, options: ReaderOptions) {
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
      this.#isInMessage ||= MESSAGE_START.test(text);
      if (EVENT_START.test(text) || (!this.#isInMessage && BARE_EVENT_START.test(text)))
        throw new HistoryError(
          { file: this.#options.file, line: this.#line, column: 1 },
          'this line is not a valid event',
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
    if (before === undefined && this.#isInMessage && /^\s+:(?!nemesis)/.test(text)) {
      this.skipped++;
      return;
    }
    this.#isInMessage = before !== undefined;
    // Nemesis events have free-form values and are not part of the history, so they are not parsed.
    if (/^:?nemesis$/.test(process!)) {
      this.skipped++;
      return;
    }
    const event = readEventFields(
      {
        ...this.#parseOutcome(type!, rest ?? 'nil', text),
        process: /^\d+$/.test(process!) ? Number(process) : process!.replace(/^:/, ''),
        type,
        f,
      },
      this.#options.fields,
      this.#builder,
      { file: this.#options.file, line: this.#line },
    );
    const time = parseTimestamp(event['time'] ?? DATE.exec(before ?? '')?.[0]);
    const recorded = recordEvent(
      this.#builder,
      {
        process: event['process'],
        type: event['type'],
        f: event['f'],
        key: event['key'],
        value: event['value'],
        error: event['error'],
        timeUs: time?.us ?? NaN,
        restUs: time?.restUs,
        line: this.#line,
      },
      this.#options,
    );
    if (!recorded) this.skipped++;
  }

  /** Parses the value and the error that follows it. Older logs have only one of the two. */
  #parseOutcome(type: string, rest: string, text: string): Fields {
    const parser = new EdnParser(this.#options.file, this.#line, text.lastIndexOf(rest) + 1);
    parser.push(rest, true);
    const first = parser.form();
    const more = parser.rest().trim();
    const extra = type === 'ok' || type === 'invoke' ? parseMap(more) : undefined;
    if (extra !== undefined) return { ...extra, value: first };
    if (more !== '') return { value: first, error: more.replace(/^:(?=\S+$)/, '') };
    const isError = rest.startsWith(':') && type !== 'invoke' && type !== 'ok';
    return isError ? { value: undefined, error: first } : { value: first, error: undefined };
  }
}

/** Returns the further fields of an event, if the text after its value is a map. */
function parseMap(text: string): Fields | undefined {
  if (!text.startsWith('{')) return undefined;
  const parser = new EdnParser(undefined);
  parser.push(text, true);
  try {
    const map = parser.form();
    return isRecord(map) && parser.rest() === '' ? map : undefined;
  } catch {
    return undefined; // The caller reports the text as unused.
  }
}
