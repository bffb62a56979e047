import { createLibrary } from './arguments.ts';
import type { Operators } from './operators.ts';
import { LuaTable } from './table.ts';
import type { LuaValue } from './value.ts';

/** Tables that are nested deeper are packed as nil. */
const MAX_DEPTH = 16;

/** Creates Redis' `cmsgpack` library. */
export function createCmsgpackLibrary(lua: Operators): LuaTable {
  return createLibrary(lua, {
    pack: (args) => {
      if (args.all.length === 0) args.fail(0, 'MessagePack pack needs input.');
      const bytes = args.all.flatMap((value) => pack(value, 0, lua.hashSeed));
      return bytes.map((part) => part.toString('latin1')).join('');
    },
    unpack: (args) => new Unpacker(args.text(1), lua).values(Infinity),
    unpack_one: (args) => {
      const unpacker = new Unpacker(args.text(1), lua, args.integer(2, 0));
      const values = unpacker.values(1);
      return [unpacker.nextOffset, ...values];
    },
    unpack_limit: (args) => {
      const unpacker = new Unpacker(args.text(1), lua, args.integer(3, 0));
      const values = unpacker.values(args.integer(2));
      return [unpacker.nextOffset, ...values];
    },
  });
}

function pack(value: LuaValue, depth: number, hashSeed: number): Buffer[] {
  if (typeof value === 'boolean') return [Buffer.of(value ? 0xc3 : 0xc2)];
  if (typeof value === 'number') return [packNumber(value)];
  if (typeof value === 'string') {
    const { length } = value;
    const head = length < 32 ? Buffer.of(0xa0 | length) : packLength(length, [0xd9, 0xda, 0xdb]);
    return [head, Buffer.from(value, 'latin1')];
  }
  if (!(value instanceof LuaTable) || depth === MAX_DEPTH) return [Buffer.of(0xc0)];
  const entries = [...value.entries(hashSeed)];
  const { length } = entries;
  const isList = length === value.length;
  const head =
    length < 16
      ? Buffer.of((isList ? 0x90 : 0x80) | length)
      : packLength(length, isList ? [0, 0xdc, 0xdd] : [0, 0xde, 0xdf]);
  const items = entries.flatMap(([key, item]) => [
    ...(isList ? [] : pack(key, depth + 1, hashSeed)),
    ...pack(item, depth + 1, hashSeed),
  ]);
  return [head, ...items];
}

/**
 * Encodes a length with the type byte for a 1-, 2- or 4-byte size. A type of 0 means that the size
 * does not exist.
 */
function packLength(length: number, [one, two, four]: readonly [number, number, number]): Buffer {
  if (length < 0x100 && one !== 0) return Buffer.of(one, length);
  if (length < 0x1_0000) return Buffer.of(two, length >> 8, length & 0xff);
  const head = Buffer.alloc(5, four);
  head.writeUInt32BE(length, 1);
  return head;
}

function packNumber(value: number): Buffer {
  const head = Buffer.alloc(9);
  if (!Number.isInteger(value) || Math.abs(value) >= 2 ** 63) {
    const isSingle = Math.fround(value) === value || Number.isNaN(value);
    head[0] = isSingle ? 0xca : 0xcb;
    if (isSingle) head.writeFloatBE(value, 1);
    else head.writeDoubleBE(value, 1);
    return head.subarray(0, isSingle ? 5 : 9);
  }
  if (value >= 0) {
    if (value < 0x80) return Buffer.of(value);
    const bytes = value < 0x100 ? 1 : value < 0x1_0000 ? 2 : value <= 0xffff_ffff ? 4 : 8;
    head[0] = 0xcc + Math.log2(bytes);
    if (bytes === 8) head.writeBigUInt64BE(BigInt(value), 1);
    else head.writeUIntBE(value, 1, bytes);
    return head.subarray(0, 1 + bytes);
  }
  if (value >= -32) return Buffer.of(0x100 + value);
  const bytes = value >= -0x80 ? 1 : value >= -0x8000 ? 2 : value >= -0x8000_0000 ? 4 : 8;
  head[0] = 0xd0 + Math.log2(bytes);
  if (bytes === 8) head.writeBigInt64BE(BigInt(value), 1);
  else head.writeIntBE(value, 1, bytes);
  return head.subarray(0, 1 + bytes);
}

class Unpacker {
  readonly #bytes: Buffer;
  readonly #lua: Operators;
  #offset: number;

  constructor(text: string, lua: Operators, from = 0) {
    this.#bytes = Buffer.from(text, 'latin1');
    this.#lua = lua;
    this.#offset = from;
  }

  /** Offset of the next value, or -1 at the end of the input. */
  get nextOffset(): number {
    return this.#offset >= this.#bytes.length ? -1 : this.#offset;
  }

  values(limit: number): LuaValue[] {
    const values: LuaValue[] = [];
    while (values.length < limit && this.#offset < this.#bytes.length) values.push(this.#value());
    return values;
  }

  /** Consumes `length` bytes and returns their offset. */
  #take(length: number): number {
    const start = this.#offset;
    this.#offset += length;
    if (this.#offset > this.#bytes.length) this.#lua.fail('Missing bytes in input.');
    return start;
  }

  #unsigned(length: number): number {
    const start = this.#take(length);
    return length === 8
      ? Number(this.#bytes.readBigUInt64BE(start))
      : this.#bytes.readUIntBE(start, length);
  }

  #signed(length: number): number {
    const start = this.#take(length);
    return length === 8
      ? Number(this.#bytes.readBigInt64BE(start))
      : this.#bytes.readIntBE(start, length);
  }

  #text(length: number): string {
    const start = this.#take(length);
    return this.#bytes.toString('latin1', start, start + length);
  }

  #list(length: number): LuaTable {
    const table = new LuaTable();
    for (let index = 1; index <= length; index += 1) table.set(index, this.#value());
    return table;
  }

  #map(length: number): LuaTable {
    const table = new LuaTable();
    for (let count = 0; count < length; count += 1) table.set(this.#value(), this.#value());
    return table;
  }

  #value(): LuaValue {
    const type = this.#unsigned(1);
    if (type < 0x80) return type;
    if (type < 0x90) return this.#map(type & 0xf);
    if (type < 0xa0) return this.#list(type & 0xf);
    if (type < 0xc0) return this.#text(type & 0x1f);
    if (type >= 0xe0) return type - 0x100;
    switch (type) {
      case 0xc0:
        return undefined;
      case 0xc2:
      case 0xc3:
        return type === 0xc3;
      case 0xc4:
      case 0xc5:
      case 0xc6:
        return this.#text(this.#unsigned(2 ** (type - 0xc4)));
      case 0xca:
        return this.#bytes.readFloatBE(this.#take(4));
      case 0xcb:
        return this.#bytes.readDoubleBE(this.#take(8));
      case 0xcc:
      case 0xcd:
      case 0xce:
      case 0xcf:
        return this.#unsigned(2 ** (type - 0xcc));
      case 0xd0:
      case 0xd1:
      case 0xd2:
      case 0xd3:
        return this.#signed(2 ** (type - 0xd0));
      case 0xd9:
      case 0xda:
      case 0xdb:
        return this.#text(this.#unsigned(2 ** (type - 0xd9)));
      case 0xdc:
      case 0xdd:
        return this.#list(this.#unsigned(2 * (type - 0xdb)));
      case 0xde:
      case 0xdf:
        return this.#map(this.#unsigned(2 * (type - 0xdd)));
      default:
        return this.#lua.fail('Bad data format in input.');
    }
  }
}
