// The subset of Protocol Buffers that the simulated gRPC servers need
// (protobuf.dev/programming-guides/encoding). protobufjs is not used because it would add 4 MB to
// replace 200 lines, and would lose the inferred message types.

import { isUtf8 } from 'node:buffer';

const WIRE = { varint: 0, fixed64: 1, bytes: 2, fixed32: 5 } as const;
const SAFE_BYTES = 7;
const MAX_GUESSED_DEPTH = 8;

/** The number and codec of one message field. */
export interface Field<T> {
  readonly number: number;
  /** True for numeric types, whose repeated values may be packed. */
  readonly isNumber: boolean;
  readonly defaultValue: () => T;
  readonly read: (reader: Reader, before: T) => T;
  readonly write: (bytes: number[], value: T) => void;
}

type Fields = Readonly<Record<string, Field<never>>>;
/** The decoded fields of a message. Absent fields are 0, '', false, null or []. */
export type ValuesOf<F> = { readonly [K in keyof F]: F[K] extends Field<infer T> ? T : never };

class Reader {
  readonly #bytes: Buffer;
  #offset = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#offset >= this.#bytes.length;
  }

  varint(): number {
    let number = 0;
    const start = this.#offset;
    for (let shift = 0; ; shift += 7) {
      const byte = this.#byte();
      if (this.#offset - start > SAFE_BYTES) return this.#large(start);
      number += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return number;
    }
  }

  /** Decodes a long varint with BigInt. Negative numbers always take ten bytes. */
  #large(start: number): number {
    let number = 0n;
    this.#offset = start;
    for (let shift = 0n; ; shift += 7n) {
      const byte = this.#byte();
      number += BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return Number(BigInt.asIntN(64, number));
    }
  }

  #byte(): number {
    const byte = this.#bytes[this.#offset];
    if (byte === undefined) throw new RangeError('truncated protobuf message');
    this.#offset += 1;
    return byte;
  }

  bytes(): Buffer {
    const end = this.varint() + this.#offset;
    if (end > this.#bytes.length) throw new RangeError('truncated protobuf message');
    const bytes = this.#bytes.subarray(this.#offset, end);
    this.#offset = end;
    return bytes;
  }

  skip(wire: number): void {
    if (wire === WIRE.varint) this.varint();
    else if (wire === WIRE.bytes) this.bytes();
    else this.#offset += wire === WIRE.fixed64 ? 8 : 4;
  }
}

/**
 * Returns the fields of an unknown message, and of the messages in it, that look like text. A nested
 * message usually starts with a control character.
 */
export function listStrings(message: Buffer, depth = 0): Buffer[] {
  const strings: Buffer[] = [];
  try {
    for (const reader = new Reader(message); !reader.isAtEnd;) {
      const wire = reader.varint() % 8;
      if (wire !== WIRE.bytes) {
        reader.skip(wire);
        continue;
      }
      const field = reader.bytes();
      if (field.length > 0 && isUtf8(field) && field.every((byte) => byte >= 0x20))
        strings.push(field);
      else if (depth < MAX_GUESSED_DEPTH) strings.push(...listStrings(field, depth + 1));
    }
    return strings;
  } catch {
    // These bytes were not a message.
    return [];
  }
}

function putVarint(bytes: number[], value: number): void {
  if (value < 0) {
    for (let rest = BigInt.asUintN(64, BigInt(value)); ; rest >>= 7n) {
      if (rest < 0x80n) {
        bytes.push(Number(rest));
        return;
      }
      bytes.push(Number(rest & 0x7fn) | 0x80);
    }
  }
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes.push((rest % 0x80) | 0x80);
  bytes.push(rest);
}

function putBytes(bytes: number[], number: number, value: Uint8Array): void {
  putVarint(bytes, number * 8 + WIRE.bytes);
  putVarint(bytes, value.length);
  for (const byte of value) bytes.push(byte);
}

function scalar<T>(
  number: number,
  empty: T,
  read: (reader: Reader) => T,
  write: (bytes: number[], value: T) => void,
): Field<T> {
  return {
    number,
    isNumber: typeof empty === 'number' || typeof empty === 'boolean',
    defaultValue: () => empty,
    read,
    write: (bytes, value) => {
      if (value !== empty) write(bytes, value);
    },
  };
}

const varintTo =
  (number: number) =>
  (bytes: number[], value: number | boolean): void => {
    putVarint(bytes, number * 8 + WIRE.varint);
    putVarint(bytes, Number(value));
  };

/** Defines an integer or enum field. */
export const int = (number: number): Field<number> =>
  scalar(number, 0, (reader) => reader.varint(), varintTo(number));

export const bool = (number: number): Field<boolean> =>
  scalar(number, false, (reader) => reader.varint() !== 0, varintTo(number));

/** Defines a bytes field, represented as a latin1 string. */
export const bytes = (number: number): Field<string> => stringField(number, 'latin1');
export const text = (number: number): Field<string> => stringField(number, 'utf8');

function stringField(number: number, encoding: BufferEncoding): Field<string> {
  return scalar(
    number,
    '',
    (reader) => reader.bytes().toString(encoding),
    (into, value) => {
      putBytes(into, number, Buffer.from(value, encoding));
    },
  );
}

/** Defines a nested message field. */
export function nested<F>(number: number, message: Message<F>): Field<Partial<ValuesOf<F>> | null> {
  return scalar<Partial<ValuesOf<F>> | null>(
    number,
    null,
    (reader) => message.decode(reader.bytes()),
    (into, value) => {
      putBytes(into, number, message.encode(value!));
    },
  );
}

export function repeated<T>(field: Field<T>): Field<readonly T[]> {
  return {
    number: field.number,
    isNumber: false,
    defaultValue: () => [],
    read: (reader, before) => {
      const values = [...before];
      // Newer clients send repeated numbers packed.
      const from = field.isNumber ? new Reader(reader.bytes()) : reader;
      do values.push(field.read(from, field.defaultValue()));
      while (field.isNumber && !from.isAtEnd);
      return values;
    },
    write: (into, values) => {
      for (const value of values) field.write(into, value);
    },
  };
}

export class Message<F> {
  readonly #fields: Fields;
  readonly #byNumber: ReadonlyMap<number, readonly [string, Field<never>]>;

  constructor(fields: F & Readonly<Record<string, unknown>>) {
    this.#fields = fields as unknown as Fields;
    this.#byNumber = new Map(
      Object.entries(this.#fields).map(([name, field]) => [field.number, [name, field]]),
    );
  }

  decode(from: Buffer): ValuesOf<F> {
    const values: Record<string, never> = {};
    for (const [name, field] of Object.entries(this.#fields)) values[name] = field.defaultValue();
    const reader = new Reader(from);
    while (!reader.isAtEnd) {
      const tag = reader.varint();
      const known = this.#byNumber.get(Math.floor(tag / 8));
      if (known === undefined) reader.skip(tag % 8);
      else values[known[0]] = known[1].read(reader, values[known[0]]!);
    }
    return values as unknown as ValuesOf<F>;
  }

  encode(values: Partial<ValuesOf<F>>): Buffer {
    const into: number[] = [];
    for (const [name, value] of Object.entries(values))
      if (value !== undefined) this.#fields[name]!.write(into, value as never);
    return Buffer.from(into);
  }
}
