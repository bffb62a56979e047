import { Buffer, isUtf8 } from 'node:buffer';
import { TextDecoder } from 'node:util';

/**
 * Thrown when a file is not valid text. It gives the line, the problem, what was expected and the
 * fix.
 */
export class TextError extends Error {
  /** The line number, starting at 1. */
  readonly line: number;
  readonly problem: string;
  readonly expected: string;
  readonly fix: string;

  constructor(line: number, problem: string, expected: string, fix: string) {
    super(`line ${line}: ${problem}; expected ${expected}. ${fix}`);
    this.name = 'TextError';
    this.line = line;
    this.problem = problem;
    this.expected = expected;
    this.fix = fix;
  }
}

const NEWLINE = 0x0a;
const RETURN = 0x0d;
const EMPTY = Buffer.alloc(0);
/** The maximum number of continuation bytes in a UTF-8 character. */
const MAX_CONTINUATION_BYTES = 3;
const SHOWN_CHARACTERS = 24;

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/**
 * An encoding error whose line is not known yet. `before` holds the valid text that precedes it, so
 * the caller can count lines.
 */
export class EncodingError extends Error {
  readonly before: Buffer;
  readonly #problem: string;
  readonly #expected: string;
  readonly #fix: string;

  constructor(before: Buffer, problem: string, expected: string, fix: string) {
    super(problem);
    this.before = before;
    this.#problem = problem;
    this.#expected = expected;
    this.#fix = fix;
  }

  /** Creates the user-facing error for the given line. */
  at(line: number): TextError {
    return new TextError(line, this.#problem, this.#expected, this.#fix);
  }
}

/**
 * A streaming decoder from UTF-8 or UTF-16 to UTF-8. It emits only whole characters and strips a
 * byte-order mark. Invalid bytes are an error, because replacing them could make two different
 * values equal. If the first chunk has a CR without an LF, all such CRs become LFs. CRLF is
 * preserved.
 */
export class TextStream {
  readonly #encoding: Encoding;
  readonly #decoder: TextDecoder | undefined;
  /** Whether lines end with a lone CR. It is detected from the first chunk. */
  #hasLoneReturns: boolean | undefined;
  #markToSkip: number;
  /** Bytes held back for the next chunk: an incomplete character, or a CR that an LF may follow. */
  #tail: Buffer = EMPTY;

  /**
   * Detects the encoding from `head`, the first bytes. The caller must also pass them to
   * {@link write}.
   * @throws EncodingError if the file is compressed, binary or UTF-32.
   */
  constructor(head: Buffer) {
    const { encoding, mark } = detectEncoding(head);
    this.#encoding = encoding;
    this.#markToSkip = mark;
    if (encoding !== 'utf-8')
      this.#decoder = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
  }

  /**
   * Decodes a chunk.
   * @throws EncodingError with the valid text that precedes the invalid bytes.
   */
  write(bytes: Buffer): Buffer {
    let chunk = bytes;
    if (this.#markToSkip > 0) {
      chunk = bytes.subarray(this.#markToSkip);
      this.#markToSkip -= bytes.length - chunk.length;
    }
    return this.#normalizeLineEnds(
      this.#decoder === undefined ? this.#utf8(chunk) : this.#utf16(chunk),
    );
  }

  /**
   * Returns the bytes that were held back.
   * @throws EncodingError if the file ends inside a character.
   */
  end(): Buffer {
    const rest = this.#tail;
    this.#tail = EMPTY;
    if (this.#decoder !== undefined) this.#decode(EMPTY, false);
    else if (!isUtf8(rest)) throw createUtf8Error(rest);
    return this.#hasLoneReturns === true && rest.length > 0 ? Buffer.from([NEWLINE]) : rest;
  }

  #utf8(chunk: Buffer): Buffer {
    const bytes = this.#tail.length === 0 ? chunk : Buffer.concat([this.#tail, chunk]);
    const whole = bytes.length - countIncompleteBytes(bytes);
    this.#tail = whole === bytes.length ? EMPTY : Buffer.from(bytes.subarray(whole));
    const text = bytes.subarray(0, whole);
    if (!isUtf8(text)) throw createUtf8Error(text);
    return text;
  }

  #utf16(chunk: Buffer): Buffer {
    const text = this.#decode(chunk, true);
    const held = this.#tail;
    this.#tail = EMPTY;
    return held.length === 0 ? text : Buffer.concat([held, text]);
  }

  #decode(chunk: Buffer, stream: boolean): Buffer {
    try {
      return Buffer.from(this.#decoder!.decode(chunk, { stream }));
    } catch {
      const name = this.#encoding.toUpperCase();
      const good = new TextDecoder(this.#encoding).decode(chunk).split('\ufffd', 1)[0]!;
      throw new EncodingError(
        Buffer.from(good),
        `the file starts as ${name} but contains invalid ${name} bytes`,
        `${name} throughout`,
        'The file may be truncated, or may mix encodings. Save it again as UTF-8.',
      );
    }
  }

  #normalizeLineEnds(text: Buffer): Buffer {
    this.#hasLoneReturns ??= hasLoneReturn(text);
    if (!this.#hasLoneReturns) return text;
    const lines = Buffer.from(text);
    for (let at = lines.indexOf(RETURN); at >= 0; at = lines.indexOf(RETURN, at + 1)) {
      if (at === lines.length - 1) {
        this.#tail = Buffer.concat([lines.subarray(at), this.#tail]);
        return lines.subarray(0, at);
      }
      if (lines[at + 1] !== NEWLINE) lines[at] = NEWLINE;
    }
    return lines;
  }
}

const BINARY_SIGNATURES: readonly [start: string, problem: string, fix: string][] = [
  ['PK\x03\x04', 'the file is a zip archive', 'Extract it first.'],
  ['\x28\xb5\x2f\xfd', 'the file is compressed with zstd', 'Decompress it first: zstd -d FILE.'],
  ['\xfd7zXZ', 'the file is compressed with xz', 'Decompress it first: xz -d FILE.'],
  ['BZh', 'the file is compressed with bzip2', 'Decompress it first: bzip2 -d FILE.'],
  [
    'JEPSEN',
    "this is Jepsen's binary test file",
    'Use the history.edn or history.txt in the same directory.',
  ],
];

function detectEncoding(head: Buffer): { encoding: Encoding; mark: number } {
  const start = head.toString('latin1', 0, 8);
  const packed = BINARY_SIGNATURES.find(([magic]) => start.startsWith(magic));
  if (packed !== undefined)
    throw new EncodingError(EMPTY, packed[1], 'plain or gzipped text', packed[2]);
  const [a, b, c, d] = head;
  if (a === 0xef && b === 0xbb && c === 0xbf) return { encoding: 'utf-8', mark: 3 };
  const wide = (a === 0xff && b === 0xfe && c === 0 && d === 0) || (a === 0 && b === 0);
  if (wide && head.length >= 4)
    throw new EncodingError(
      EMPTY,
      'the file is binary or UTF-32',
      'text in UTF-8 or UTF-16',
      'Convert it (iconv -f UTF-32 -t UTF-8), or check that it is the right file.',
    );
  if (a === 0xff && b === 0xfe) return { encoding: 'utf-16le', mark: 2 };
  if (a === 0xfe && b === 0xff) return { encoding: 'utf-16be', mark: 2 };
  // Every supported format starts with an ASCII character, so a zero byte next to it indicates
  // UTF-16.
  if (a !== 0 && b === 0) return { encoding: 'utf-16le', mark: 0 };
  if (a === 0 && b !== undefined) return { encoding: 'utf-16be', mark: 0 };
  return { encoding: 'utf-8', mark: 0 };
}

function hasLoneReturn(text: Buffer): boolean {
  for (let at = text.indexOf(RETURN); at >= 0; at = text.indexOf(RETURN, at + 1))
    if (at + 1 < text.length && text[at + 1] !== NEWLINE) return true;
  return false;
}

/** Returns the length of the incomplete UTF-8 sequence at the end of `bytes`, or 0. */
function countIncompleteBytes(bytes: Buffer): number {
  for (let back = 1; back <= MAX_CONTINUATION_BYTES && back <= bytes.length; back++) {
    const byte = bytes[bytes.length - back]!;
    if (byte < 0x80) return 0;
    if (byte < 0xc0) continue;
    const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
    return length > back ? back : 0;
  }
  return 0;
}

function createUtf8Error(bytes: Buffer): EncodingError {
  let start = 0;
  for (;;) {
    const end = bytes.indexOf(NEWLINE, start);
    if (end < 0 || !isUtf8(bytes.subarray(start, end))) break;
    start = end + 1;
  }
  const line = bytes.subarray(start);
  const good = line.toString('utf8').split('\ufffd', 1)[0]!;
  const byte = line[Buffer.byteLength(good)] ?? 0;
  const after = good.slice(-SHOWN_CHARACTERS);
  return new EncodingError(
    bytes.subarray(0, start),
    `the byte 0x${byte.toString(16)}${after === '' ? '' : ` after ${JSON.stringify(after)}`} is not valid UTF-8`,
    'text in UTF-8 (or UTF-16)',
    'Save the file as UTF-8, or convert it from its current encoding: iconv -f WINDOWS-1252 -t UTF-8 FILE > NEW-FILE.',
  );
}
