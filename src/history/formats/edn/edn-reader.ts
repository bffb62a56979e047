import type { Buffer } from 'node:buffer';
import { EdnNeedsMore, EdnParser } from './edn-parser.ts';
import { recordEvent, timeOf } from '../event-record.ts';
import type { EventOptions } from '../event-record.ts';
import type { HistoryBuilder } from '../../history-builder.ts';
import { momentOfNanoseconds, type Moment } from '../moment.ts';

const NANOSECONDS_PER_MICROSECOND = 1000;
/** The marks around a piece of Markdown that was saved as it is. */
const FENCE = '`';

/**
 * Reads Jepsen histories: a vector or list of operation maps, or one map after the other. A history whose maps carry no process
 * (Elle's examples) is read as a sequence of operations, each by a process of its own.
 */
export class EdnReader {
  skipped = 0;
  readonly #builder: HistoryBuilder;
  readonly #options: EventOptions;
  readonly #parser: EdnParser;
  /** The bracket that closes the vector or list of operations; '' when there is none. */
  #close = '';
  #closed = false;
  #lastIndex = -1;
  #anonymous = 0;

  constructor(builder: HistoryBuilder, options: EventOptions) {
    this.#builder = builder;
    this.#options = options;
    this.#parser = new EdnParser(options.file);
  }

  get line(): number {
    return this.#parser.lineOfNext;
  }

  push(chunk: Buffer): void {
    this.#parser.push(chunk.toString('utf8'), false);
    this.#drain();
  }

  end(): void {
    this.#parser.push('', true);
    this.#drain();
    if (this.#close !== '' && !this.#closed)
      this.#parser.refuse(
        'the file ends inside the vector of operations',
        `"${this.#close}"`,
        'Is the file truncated? Write it again, or add the closing bracket.',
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
          this.#parser.refuse(
            'something follows the vector of operations',
            'the end of the file',
            'Keep one history a file.',
          );
        else this.#event(this.#parser.form(), line, column);
      }
    } catch (error) {
      if (!(error instanceof EdnNeedsMore)) throw error;
    }
  }

  #event(form: unknown, line: number, column: number): void {
    if (typeof form !== 'object' || form === null || Array.isArray(form))
      this.#parser.refuse(
        'a form that is not a map',
        '{:process 0, :type :invoke, :f :read, :value nil}',
        'Write one operation map per event.',
      );
    const event = withoutNamespaces(form as Record<string, unknown>);
    const { history } = event;
    if (Array.isArray(history) && !('type' in event)) {
      // The map of a whole test, as Jepsen stores and prints it.
      for (const one of history as unknown[]) {
        const place = typeof one === 'object' && one !== null && this.#parser.placeOf(one);
        if (place) this.#event(one, place.line, place.column);
        else this.#event(one, line, column);
      }
      return;
    }
    this.#checkIndex(event['index']);
    const time = this.#timeOf(event['time'], { line, column });
    const recorded = recordEvent(
      this.#builder,
      {
        process: this.#processOf(event),
        type: event['type'],
        f: event['f'] ?? undefined,
        key: event['key'],
        value: event['value'],
        error: event['error'] ?? undefined,
        final: event['final?'],
        timeUs: time?.us ?? NaN,
        restUs: time?.restUs,
        line,
        column,
      },
      this.#options,
    );
    if (!recorded) this.skipped++;
  }

  /** Jepsen counts nanoseconds. */
  #timeOf(time: unknown, place: { line: number; column: number }): Moment | undefined {
    if (typeof time === 'bigint' || Number.isSafeInteger(time))
      return momentOfNanoseconds(BigInt(time as number | bigint));
    if (typeof time === 'number') return { us: time / NANOSECONDS_PER_MICROSECOND, restUs: 0 };
    return timeOf(time, undefined, place, this.#options);
  }

  #processOf(event: Record<string, unknown>): unknown {
    if ('process' in event) return event['process'];
    if (event['type'] === 'invoke' || this.#builder.length === 0 || this.#builder.startless)
      this.#anonymous++;
    return this.#anonymous - 1;
  }

  #checkIndex(index: unknown): void {
    // Histories that were never indexed have -1 everywhere.
    if (typeof index !== 'number' || index < 0) return;
    if (index <= this.#lastIndex)
      this.#parser.refuse(
        `:index ${index} comes after :index ${this.#lastIndex}`,
        'indices that grow from event to event',
        'Sort the events by :index, or remove the indices if the order of the lines is right.',
      );
    this.#lastIndex = index;
  }
}

/** `{:op/process 0}` says what `{:process 0}` says. */
function withoutNamespaces(event: Record<string, unknown>): Record<string, unknown> {
  if ('type' in event || 'process' in event) return event;
  return Object.fromEntries(
    Object.entries(event).map(([name, value]) => [name.slice(name.lastIndexOf('/') + 1), value]),
  );
}
