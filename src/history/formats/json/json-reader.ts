import type { Buffer } from 'node:buffer';
import type { ReaderOptions } from '../event-record.ts';
import type { HistoryBuilder } from '../../history-builder.ts';
import { HistoryError } from '../../history-error.ts';
import { JsonElements, type JsonElement } from './json-elements.ts';
import { recordJsonEvent } from './json-event.ts';
import { JsonParser } from './json-parser.ts';
import { AnonymousProcesses } from '../../interpret/anonymous-processes.ts';

/**
 * Reads JSON events that are not one per line: an array, an object that contains an array, or
 * multi-line objects.
 */
export class JsonReader {
  skipped = 0;
  readonly #builder: HistoryBuilder;
  readonly #options: ReaderOptions;
  readonly #nameless: AnonymousProcesses;
  readonly #elements: JsonElements;

  constructor(builder: HistoryBuilder, options: ReaderOptions) {
    this.#builder = builder;
    this.#options = options;
    this.#nameless = new AnonymousProcesses(builder);
    this.#elements = new JsonElements(options.file, (element) => {
      this.#recordElement(element);
    });
  }

  get line(): number {
    return this.#elements.line;
  }

  push(chunk: Buffer): void {
    this.#elements.push(chunk.toString('utf8'));
  }

  end(): void {
    this.#elements.end();
    this.#options.fields.noteWrapper(this.#elements.wrapperFields);
  }

  #recordElement({ text, line, column }: JsonElement): void {
    const parser = new JsonParser(text, this.#options.file, line, column);
    const value = parser.parse();
    if (Array.isArray(value))
      throw new HistoryError(
        { file: this.#options.file, line, column },
        'the array of events contains a nested array',
        '{"process": 0, "type": "invoke", "f": "read", ...}',
        'Write the events as one flat array.',
      );
    const object = value as Record<string, unknown>;
    const position = { line, column };
    const { timeText } = parser;
    if (!recordJsonEvent(this.#builder, object, timeText, position, this.#options, this.#nameless))
      this.skipped++;
  }
}
