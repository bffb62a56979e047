import { Buffer, isUtf8 } from 'node:buffer';
import { TextDecoder } from 'node:util';

/** Bytes that are no text that this program reads: the line, what was found, what was expected, and what to do. */
export class TextError extends Error {
  /** From 1. */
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
/** A character has at most so many bytes after its first. */
const LONGEST_TAIL = 3;
const SHOWN_CHARACTERS = 24;

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** The valid text before the bytes that are none, for a reader that counts lines. */
export class NotText extends Error {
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

  /** The error to tell people, once somebody knows the line. */
  at(line: number): TextError {
    return new TextError(line, this.#problem, this.#expected, this.#fix);
  }
}

/**
 * Turns the bytes of a file into UTF-8, chunk by chunk: whole characters, without byte-order mark. It reads UTF-8 and UTF-16,
 * with or without mark, and never replaces what it cannot read: two different letters must not become one. Lone carriage
 * returns, where the beginning of a file has them, become newlines; in pairs with a newline they stay.
 */
export class TextStream {
  readonly #encoding: Encoding;
  readonly #decoder: TextDecoder | undefined;
  /** Whether lines end with a carriage return alone; told by the first chunk. */
  #lone: boolean | undefined;
  #markToSkip: number;
  /** Of a character that the next chunk ends, or a carriage return whose newline may follow. */
  #tail: Buffer = EMPTY;

  /** `head` are the first bytes, as many as there are at hand; {@link write} gets them again. @throws NotText */
  constructor(head: Buffer) {
    const { encoding, mark } = encodingOf(head);
    this.#encoding = encoding;
    this.#markToSkip = mark;
    if (encoding !== 'utf-8')
      this.#decoder = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
  }

  /** @throws NotText with what was read up to the line that is wrong. */
  write(bytes: Buffer): Buffer {
    let chunk = bytes;
    if (this.#markToSkip > 0) {
      chunk = bytes.subarray(this.#markToSkip);
      this.#markToSkip -= bytes.length - chunk.length;
    }
    return this.#lines(this.#decoder === undefined ? this.#utf8(chunk) : this.#utf16(chunk));
  }

  /** What was held back. @throws NotText when the file ends within a character. */
  end(): Buffer {
    const rest = this.#tail;
    this.#tail = EMPTY;
    if (this.#decoder !== undefined) this.#decode(EMPTY, false);
    else if (!isUtf8(rest)) throw notUtf8(rest);
    return this.#lone === true && rest.length > 0 ? Buffer.from([NEWLINE]) : rest;
  }

  #utf8(chunk: Buffer): Buffer {
    const bytes = this.#tail.length === 0 ? chunk : Buffer.concat([this.#tail, chunk]);
    const whole = bytes.length - unfinished(bytes);
    this.#tail = whole === bytes.length ? EMPTY : Buffer.from(bytes.subarray(whole));
    const text = bytes.subarray(0, whole);
    if (!isUtf8(text)) throw notUtf8(text);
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
      throw new NotText(
        Buffer.from(good),
        `bytes that are not ${name}, in which the file begins`,
        `${name} to the end`,
        'Is the file cut off, or was text of another encoding added to it? Save it again as UTF-8.',
      );
    }
  }

  #lines(text: Buffer): Buffer {
    this.#lone ??= hasLoneReturn(text);
    if (!this.#lone) return text;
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

const PACKED: readonly [start: string, problem: string, fix: string][] = [
  ['PK\x03\x04', 'a zip archive', 'Unpack it first.'],
  ['\x28\xb5\x2f\xfd', 'compressed by zstd', 'Unpack it first: zstd -d FILE.'],
  ['\xfd7zXZ', 'compressed by xz', 'Unpack it first: xz -d FILE.'],
  ['BZh', 'compressed by bzip2', 'Unpack it first: bzip2 -d FILE.'],
  [
    'JEPSEN',
    "Jepsen's binary test file",
    'Take the history.edn or history.txt that lies beside it.',
  ],
];

function encodingOf(head: Buffer): { encoding: Encoding; mark: number } {
  const start = head.toString('latin1', 0, 8);
  const packed = PACKED.find(([magic]) => start.startsWith(magic));
  if (packed !== undefined)
    throw new NotText(EMPTY, packed[1], 'text, or text compressed by gzip', packed[2]);
  const [a, b, c, d] = head;
  if (a === 0xef && b === 0xbb && c === 0xbf) return { encoding: 'utf-8', mark: 3 };
  const wide = (a === 0xff && b === 0xfe && c === 0 && d === 0) || (a === 0 && b === 0);
  if (wide && head.length >= 4)
    throw new NotText(
      EMPTY,
      'not text, or text in UTF-32',
      'text in UTF-8 or UTF-16',
      'Convert it (iconv -f UTF-32 -t UTF-8), or check that it is the right file.',
    );
  if (a === 0xff && b === 0xfe) return { encoding: 'utf-16le', mark: 2 };
  if (a === 0xfe && b === 0xff) return { encoding: 'utf-16be', mark: 2 };
  // Every format begins with a character of ASCII: its other byte is zero.
  if (a !== 0 && b === 0) return { encoding: 'utf-16le', mark: 0 };
  if (a === 0 && b !== undefined) return { encoding: 'utf-16be', mark: 0 };
  return { encoding: 'utf-8', mark: 0 };
}

function hasLoneReturn(text: Buffer): boolean {
  for (let at = text.indexOf(RETURN); at >= 0; at = text.indexOf(RETURN, at + 1))
    if (at + 1 < text.length && text[at + 1] !== NEWLINE) return true;
  return false;
}

/** How many bytes at the end belong to a character that is not there as a whole. */
function unfinished(bytes: Buffer): number {
  for (let back = 1; back <= LONGEST_TAIL && back <= bytes.length; back++) {
    const byte = bytes[bytes.length - back]!;
    if (byte < 0x80) return 0;
    if (byte < 0xc0) continue;
    const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
    return length > back ? back : 0;
  }
  return 0;
}

function notUtf8(bytes: Buffer): NotText {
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
  return new NotText(
    bytes.subarray(0, start),
    `the byte 0x${byte.toString(16)}${after === '' ? '' : ` after ${JSON.stringify(after)}`} is not UTF-8`,
    'text in UTF-8 (or UTF-16)',
    'Save the file as UTF-8, or convert it from the encoding that wrote it: iconv -f WINDOWS-1252 -t UTF-8 FILE > NEW-FILE.',
  );
}
