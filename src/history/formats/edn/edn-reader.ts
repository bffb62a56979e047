// Overview: Reads Jepsen histories in EDN, Clojure's data notation. edn-parser.ts is a streaming
// recursive-descent parser that retries a form when a chunk ends inside it, and edn-text.ts decodes
// escapes. This file converts the parsed maps to events.

import type { Buffer } from 'node:buffer';
import { EdnNeedsMore, EdnParser } from './edn-parser.ts';
import { recordEvent, parseEventTime, type ReaderOptions } from '../event-record.ts';
import { readEventFields } from '../../fields/event-fields.ts';
import type { HistoryBuilder } from '../../history-builder.ts';
import { AnonymousProcesses } from '../../interpret/anonymous-processes.ts';
import { fromNanoseconds, type Timestamp } from '../timestamp.ts';

const NANOSECONDS_PER_MICROSECOND = 1000;
/**
 * The first character of a Markdown code fence, which is skipped in case the history was pasted
 * from Markdown.
 */
const FENCE = '`';

/**
 * Reads a Jepsen history in EDN: a vector or list of event maps, or a plain sequence of maps. If
 * the maps have no `:process`, as in Elle's examples, each operation gets its own process.
 */
export class EdnReader {
  skipped = 0;
  readonly #builder: HistoryBuilder;
  readonly #options: ReaderOptions;
  readonly #parser: EdnParser;
  /** The bracket that closes the top-level vector or list. Empty if there is none. */
  #close = '';
  #closed = false;
  #lastIndex = -1;
  readonly #anonymous: AnonymousProcesses;

  constructor(builder: HistoryBuilder, options: ReaderOptions) {
    this.#builder = builder;
    this.#options = options;
    this.#anonymous = new AnonymousProcesses(builder);
    this.#parser = new EdnParser(options.file);
  }

  get line(): number {
    return this.#parser.nextLine;
  }

  push(chunk: Buffer): void {
    this.#parser.push(chunk.toString('utf8'), false);
    this.#drain();
  }

  end(): void {
    this.#parser.push('', true);
    this.#drain();
    if (this.#close !== '' && !this.#closed)
      this.#parser.fail(
        'the file ends inside the vector of operations',
        `"${this.#close}"`,
        'The file may be truncated. Record it again, or add the closing bracket.',
      );
  }

  #drain(): void {
    if (!this.#parser.ready) return;
    try {
      for (;;) {
        const next = this.#parser.peek();
        if (next === undefined) return;
        const { line, column } = this.#parser;
        if (next === FENCE) this.#parser.skipLine();
        else if (
          (next === '[' || next === '(') &&
          this.#close === '' &&
          this.#builder.length + this.skipped === 0
        ) {
          this.#parser.skip();
          this.#close = next === '[' ? ']' : ')';
        } else if (next === this.#close && !this.#closed) {
          this.#parser.skip();
          this.#closed = true;
        } else if (this.#closed)
          this.#parser.fail(
            'unexpected text after the vector of operations',
            'the end of the file',
            'Put each history in its own file.',
          );
        else this.#recordForm(this.#parser.form(), line, column);
      }
    } catch (error) {
      if (!(error instanceof EdnNeedsMore)) throw error;
    }
  }

  #recordForm(form: unknown, line: number, column: number): void {
    if (typeof form !== 'object' || form === null || Array.isArray(form))
      this.#parser.fail(
        'a value that is not a map',
        '{:process 0, :type :invoke, :f :read, :value nil}',
        'Write one operation map per event.',
      );
    const map = stripNamespaces(form as Record<string, unknown>);
    const { history } = map;
    const { fields, file } = this.#options;
    if (Array.isArray(history) && !('type' in map)) {
      fields.noteWrapper(Object.keys(map).filter((name) => name !== 'history'));
      // Jepsen stores and prints a whole test as one map, with the events under `:history`.
      for (const one of history as unknown[]) {
        const position = typeof one === 'object' && one !== null && this.#parser.getPosition(one);
        if (position) this.#recordForm(one, position.line, position.column);
        else this.#recordForm(one, line, column);
      }
      return;
    }
    const event = readEventFields(map, fields, this.#builder, { file, line, column });
    this.#checkIndex(event['index']);
    const time = this.#parseTime(event['time'], { line, column });
    const recorded = recordEvent(
      this.#builder,
      {
        // Our export follows Jepsen and renumbers a process after an `info`, but keeps the original.
        process:
          event['original-process'] ?? this.#anonymous.resolve(event, { file, line, column }),
        lane: event['lane'],
        after: event['after'],
        type: event['type'],
        f: event['f'] ?? undefined,
        key: event['key'],
        value: event['value'],
        error: event['error'] ?? undefined,
        final: event['final?'] ?? event['final'],
        timeUs: time?.us ?? NaN,
        restUs: time?.restUs,
        writtenTime: event['time'],
        line,
        column,
      },
      this.#options,
    );
    if (!recorded) this.skipped++;
  }

  /** Converts a `:time`, which Jepsen records in nanoseconds. */
  #parseTime(time: unknown, position: { line: number; column: number }): Timestamp | undefined {
    if (typeof time === 'bigint' || Number.isSafeInteger(time))
      return fromNanoseconds(BigInt(time as number | bigint));
    if (typeof time === 'number') return { us: time / NANOSECONDS_PER_MICROSECOND, restUs: 0 };
    return parseEventTime(time, undefined, position, this.#options);
  }

  #checkIndex(index: unknown): void {
    // A history that was never indexed has -1 in every `:index`.
    if (typeof index !== 'number' || index < 0) return;
    if (index <= this.#lastIndex)
      this.#parser.fail(
        `:index ${index} comes after :index ${this.#lastIndex}`,
        'strictly increasing indices',
        'Sort the events by :index, or remove the indices if the order of the lines is right.',
      );
    this.#lastIndex = index;
  }
}

/** Strips namespaces from the keys, so that `{:op/process 0}` is read as `{:process 0}`. */
function stripNamespaces(event: Record<string, unknown>): Record<string, unknown> {
  if ('type' in event || 'process' in event) return event;
  return Object.fromEntries(
    Object.entries(event).map(([name, value]) => [name.slice(name.lastIndexOf('/') + 1), value]),
  );
}
