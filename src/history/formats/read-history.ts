// Overview: Reads and writes history files. This file streams the input, decompresses and decodes
// it, and passes it to the reader that detect-format.ts selects: JSON (json/), EDN (edn/), CSV
// (csv/), Jepsen's text logs or Porcupine's operations. Readers validate events through
// event-record.ts and report errors with the line and column.

import { Buffer } from 'node:buffer';
import { statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { loadBuiltIn, TextError } from '../../util/index.ts';
import { upgradeCasFail } from '../../upgrade/index.ts';
import { ChunkDecoder } from './chunk-decoder.ts';
import { detectFormat, type HistoryFormat } from './detect-format.ts';
import { EdnReader } from './edn/edn-reader.ts';
import type { ReaderOptions } from './event-record.ts';
import { FieldReader } from '../fields/field-reader.ts';
import type { HistoryMappings } from '../fields/field-roles.ts';
import { HistoryBuilder } from '../history-builder.ts';
import { HistoryError } from '../history-error.ts';
import type { Dialect, EventTimes, History } from '../history.ts';
import { resolveMissingValues } from '../interpret/missing-values.ts';
import { JepsenTextReader } from './jepsen-text-reader.ts';
import { JsonReader } from './json/json-reader.ts';
import { JsonlReader } from './json/jsonl-reader.ts';
import { parseLocalTimes, type DateOrder, type WrittenTime } from './local-times.ts';
import { PorcupineJsonReader } from './porcupine-json-reader.ts';

const COMMAND = /^;+ *splitbrain check((?: --[\w-]+(?: [\w-]+)?)*)/m;

/**
 * Parses the options that splitbrain writes into a leading comment of its EDN files, because EDN
 * cannot express what a nil read or a failed cas means: `; splitbrain check --nil-read value
 * --cas-fail compare-if-reported`
 */
function parseDeclaredDialect(head: string): Partial<Dialect> {
  const options = COMMAND.exec(head)?.[1] ?? '';
  const readOption = (name: string): string | undefined =>
    new RegExp(`--${name} ([\\w-]+)`).exec(options)?.[1];
  const [nilRead, casFail] = [readOption('nil-read'), upgradeCasFail(readOption('cas-fail'))];
  return {
    ...(nilRead === 'value' || nilRead === 'unknown' ? { nilRead } : {}),
    ...(casFail === 'no-effect' || casFail === 'compare-failed' || casFail === 'compare-if-reported'
      ? { casFail }
      : {}),
  };
}

export interface ReadOptions extends HistoryMappings {
  /** The file format. Defaults to `auto`, which detects it from the first bytes. */
  readonly format?: HistoryFormat | 'auto' | undefined;
  /** The file name to use in error messages. {@link readHistory} defaults to the path. */
  readonly file?: string | undefined;
  /** Values are `[key, value]` pairs of independent objects (jepsen.independent). */
  readonly independent?: boolean | undefined;
  /**
   * Whether real-time order follows the order of the lines or the timestamps. By default, a verdict
   * must be the same for both.
   */
  readonly order?: 'line' | 'time' | undefined;
  /** How to read a date such as 01/02/2026. Needed only if that changes the order of the events. */
  readonly dateOrder?: DateOrder | undefined;
  /**
   * Overrides the format's defaults for the initial value, nil reads and failed compare-and-sets.
   */
  readonly dialect?: Partial<Dialect> | undefined;
  /** Stops reading the file when it is aborted. */
  readonly signal?: AbortSignal | undefined;
}

export interface ReadResult {
  readonly history: History;
  readonly format: HistoryFormat;
  /**
   * The number of events and lines that are not client operations, such as nemesis events and other
   * log output.
   */
  readonly skipped: number;
  /**
   * The assumptions and warnings from reading the file, one sentence each. The verdict may depend
   * on them.
   */
  readonly notes: readonly string[];
}

const DIALECTS: Readonly<Record<HistoryFormat, Dialect>> = {
  jsonl: { initial: null, nilRead: 'value', casFail: 'compare-if-reported' },
  json: { initial: null, nilRead: 'value', casFail: 'compare-if-reported' },
  edn: { initial: null, nilRead: 'unknown', casFail: 'no-effect' },
  'jepsen-text': { initial: null, nilRead: 'unknown', casFail: 'no-effect' },
  porcupine: { initial: null, nilRead: 'value', casFail: 'compare-failed' },
  'porcupine-json': { initial: null, nilRead: 'value', casFail: 'compare-if-reported' },
  kv: { initial: '', nilRead: 'value', casFail: 'compare-failed' },
};

const JEPSEN_FORMATS: readonly HistoryFormat[] = ['edn', 'jepsen-text', 'porcupine'];

const CHUNK_BYTES = 1 << 18;
/** The number of bytes used to detect the format. */
const DETECTION_BYTES = 1 << 16;
const DECLARATION_BYTES = 1 << 10;
const RESERVE_FACTOR = 1.1;
const MAX_RESERVED_OPERATIONS = 1 << 24;

interface FormatReader {
  skipped: number;
  /** The line number of the next byte. */
  readonly line: number;
  push(chunk: Buffer): void;
  end(): void;
  /** Start and end times, for formats whose order is not the order of their events. */
  readonly times?: EventTimes | undefined;
  readonly notes?: readonly string[];
  /** Dialect settings that the reader inferred from the operations. */
  readonly dialect?: Partial<Dialect>;
}

type ReaderClass = new (builder: HistoryBuilder, options: ReaderOptions) => FormatReader;

const READERS: Readonly<Record<HistoryFormat, ReaderClass>> = {
  jsonl: JsonlReader,
  json: JsonReader,
  edn: EdnReader,
  'jepsen-text': JepsenTextReader,
  porcupine: JepsenTextReader,
  'porcupine-json': PorcupineJsonReader,
  kv: EdnReader,
};

/**
 * Reads a history file in any supported format, which may be gzipped. It streams the file once.
 * @throws HistoryError with the file, line and column if the history is malformed.
 *
 * @example
 * const { history } = await readHistory('history.edn.gz');
 */
export async function readHistory(path: string, options: ReadOptions = {}): Promise<ReadResult> {
  const named = { ...options, file: options.file ?? path };
  const parser = new HistoryParser(named);
  // The file is read only once and without seeking, so that it can be a pipe.
  const chunks = readChunks(path, options.signal);
  try {
    const first = await chunks.next();
    if (first.done === true) return parser.finish();
    if (isGzip(first.value)) {
      const { pipeline, Readable } = loadBuiltIn('node:stream');
      const { createGunzip } = loadBuiltIn('node:zlib');
      const packed = Readable.from(copyChunks(first.value, chunks));
      // The parser is outside the pipeline, which would replace its error with an AbortError.
      const plain = pipeline(packed, createGunzip({ chunkSize: CHUNK_BYTES }), () => undefined);
      for await (const chunk of plain) parser.push(chunk as Buffer);
    } else {
      parser.push(first.value);
      parser.reserveFor(statSync(path).size);
      for await (const chunk of chunks) parser.push(chunk);
    }
    return parser.finish();
  } catch (error) {
    throw toHistoryError(error, named.file);
  } finally {
    await chunks.return();
  }
}

/**
 * Parses a history from a string or from bytes, which may be gzipped.
 * @throws HistoryError if the history is malformed.
 *
 * @example
 * const { history } = parseHistory(`
 * {"process":1,"type":"invoke","f":"write","value":1}
 * {"process":1,"type":"ok","f":"write","value":1}`);
 */
export function parseHistory(text: string | Uint8Array, options: ReadOptions = {}): ReadResult {
  const parser = new HistoryParser(options);
  const bytes = Buffer.from(text);
  try {
    parser.push(isGzip(bytes) ? loadBuiltIn('node:zlib').gunzipSync(bytes) : bytes);
    return parser.finish();
  } catch (error) {
    throw toHistoryError(error, options.file);
  }
}

class HistoryParser {
  readonly #options: ReadOptions;
  readonly #builder: HistoryBuilder;
  readonly #fields: FieldReader;
  readonly #localTimes: WrittenTime[] = [];
  #bytes = 0;
  #head: Buffer = Buffer.alloc(0);
  #reader: FormatReader | undefined;
  #decoder: ChunkDecoder | undefined;
  #format: HistoryFormat = 'jsonl';
  /** Dialect settings that the file declares in a comment. */
  #declared: Partial<Dialect> = {};

  constructor(options: ReadOptions) {
    this.#options = options;
    this.#builder = new HistoryBuilder(options.file);
    this.#fields = new FieldReader(this.#builder, options);
  }

  push(chunk: Buffer): void {
    this.#bytes += chunk.length;
    if (this.#reader !== undefined) {
      this.#reader.push(this.#decode(chunk));
      return;
    }
    this.#head = Buffer.concat([this.#head, chunk]);
    if (this.#head.length >= DETECTION_BYTES) this.#start();
  }

  /** Preallocates the builder for a file of this size, extrapolating from the bytes read so far. */
  reserveFor(bytes: number): void {
    const operations = (this.#builder.length * bytes) / this.#bytes;
    this.#builder.reserve(
      Math.min(Math.ceil(operations * RESERVE_FACTOR), MAX_RESERVED_OPERATIONS),
    );
  }

  finish(): ReadResult {
    const reader = this.#reader ?? this.#start();
    reader.push(this.#decode(Buffer.alloc(0)));
    reader.end();
    if (this.#builder.length === 0)
      throw new HistoryError(
        { file: this.#options.file },
        'the history has no operations',
        'at least one invocation',
        'Nothing was checked. Make sure that this is the right file and that the recording client ran.',
      );
    parseLocalTimes(this.#localTimes, this.#options).forEach((time, at) => {
      this.#builder.supplyTime(this.#localTimes[at]!.event, time);
    });
    const dialect = {
      ...DIALECTS[this.#format],
      ...reader.dialect,
      ...this.#declared,
      ...this.#options.dialect,
    };
    const { order } = this.#options;
    const times = reader.times === undefined ? {} : { times: reader.times };
    const history = this.#fields.finish(
      this.#builder.build({ dialect, order, ...times, isLast: true }),
      {
        isJepsen: JEPSEN_FORMATS.includes(this.#format),
        hasChosenInitial: this.#options.dialect?.initial !== undefined,
      },
    );
    return {
      history: resolveMissingValues(history),
      format: this.#format,
      skipped: reader.skipped,
      notes: [
        ...this.#builder.assumptions.sentences(),
        ...history.columns.fields!.warnings,
        ...(reader.notes ?? []),
      ],
    };
  }

  #start(): FormatReader {
    const requested = this.#options.format ?? 'auto';
    const head = this.#decode(this.#head);
    this.#format =
      requested === 'auto' ? detectFormat(head, this.#options.file, this.#fields) : requested;
    if (this.#format === 'edn')
      this.#declared = parseDeclaredDialect(head.toString('utf8', 0, DECLARATION_BYTES));
    this.#fields.isOwnExport = Object.keys(this.#declared).length > 0;
    this.#reader = new READERS[this.#format](this.#builder, {
      ...this.#options,
      fields: this.#fields,
      localTimes: this.#options.order === 'line' ? undefined : this.#localTimes,
      assume: true,
    });
    this.#reader.push(head);
    return this.#reader;
  }

  #decode(chunk: Buffer): Buffer {
    try {
      return (this.#decoder ??= new ChunkDecoder(chunk)).decode(chunk);
    } catch (error) {
      if (!(error instanceof TextError)) throw error;
      const line = (this.#reader?.line ?? 1) + error.line - 1;
      const { problem, expected, fix } = error;
      throw new HistoryError({ file: this.#options.file, line }, problem, expected, fix);
    }
  }
}

function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

/** Yields the chunks of a file in one reused buffer. A caller that keeps a chunk must copy it. */
async function* readChunks(path: string, signal?: AbortSignal): AsyncGenerator<Buffer, void> {
  const file = await open(path);
  try {
    const buffer = Buffer.allocUnsafeSlow(CHUNK_BYTES);
    for (;;) {
      signal?.throwIfAborted();
      const { bytesRead } = await file.read(buffer, 0, buffer.length);
      if (bytesRead === 0) return;
      yield buffer.subarray(0, bytesRead);
    }
  } finally {
    await file.close();
  }
}

/**
 * Copies each chunk, because a stream requests the next one while it still holds the previous one.
 */
async function* copyChunks(first: Buffer, chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  yield Buffer.from(first);
  for await (const chunk of chunks) yield Buffer.from(chunk);
}

function toHistoryError(error: unknown, file: string | undefined): unknown {
  const code = (error as { code?: unknown } | null)?.code;
  if (code === 'Z_BUF_ERROR' || code === 'Z_DATA_ERROR')
    return new HistoryError(
      { file },
      code === 'Z_BUF_ERROR' ? 'the gzip data is truncated' : 'the gzip data is corrupt',
      'a complete gzip file',
      'Copy or compress the file again. A partial history is never checked.',
    );
  if (code === 'ENOENT' || code === 'EISDIR' || code === 'EACCES')
    return new HistoryError(
      { file },
      code === 'ENOENT'
        ? 'no such file'
        : code === 'EISDIR'
          ? 'this is a directory'
          : 'permission denied',
      'a history file',
      'Check the path.',
    );
  if (error instanceof Error && 'errno' in error)
    return new HistoryError(
      { file },
      `cannot read the file (${String(code)})`,
      'a history file',
      'Check the path.',
    );
  return error;
}
