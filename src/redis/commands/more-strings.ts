import { decimalSum } from '../decimals.ts';
import { NOT_INTEGER, WRONG_TYPE, wrongArity } from '../errors.ts';
import { integerOf, isInteger } from '../integers.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { NIL, OK, error } from '../reply.ts';
import type { Reply } from '../reply.ts';
import { grows, reads } from './verb.ts';

const LONGEST_BYTES = 512 * 1024 * 1024;
const TOO_LONG = error('ERR string exceeds maximum allowed size (proto-max-bulk-len)');

/** Commands on several strings, and on parts of one: a text's characters are its bytes. */
export const moreStringVerbs: Readonly<Record<string, Verb>> = {
  MGET: reads(
    1,
    (names, keys) =>
      names.map((name) => {
        const value = keys.get(name);
        return typeof value === 'string' ? value : NIL;
      }),
    Infinity,
  ),
  MSET: grows(
    2,
    (pairs, keys) => {
      if (pairs.length % 2 !== 0) return wrongArity('mset');
      storeAll(pairs, keys);
      return OK;
    },
    Infinity,
  ),
  MSETNX: grows(
    2,
    (pairs, keys) => {
      if (pairs.length % 2 !== 0) return wrongArity('msetnx');
      if (pairs.some((key, at) => at % 2 === 0 && keys.get(key) !== undefined)) return 0;
      storeAll(pairs, keys);
      return 1;
    },
    Infinity,
  ),
  GETRANGE: reads(3, getrange),
  SUBSTR: reads(3, getrange),
  SETRANGE: grows(3, ([key, place, part], keys) => {
    const offset = integerOf(place!);
    if (offset === null) return NOT_INTEGER;
    if (offset < 0n) return error('ERR offset is out of range');
    return onText(keys, key!, (text) => {
      if (part === '') return text.length;
      const from = Number(offset);
      if (from + part!.length > LONGEST_BYTES) return TOO_LONG;
      const whole =
        text.slice(0, from).padEnd(from, '\0') + part! + text.slice(from + part!.length);
      keys.put(key!, whole);
      return whole.length;
    });
  }),
  INCRBYFLOAT: grows(2, ([key, by], keys) =>
    onText(
      keys,
      key!,
      (text) => {
        const next = decimalSum(text, by!);
        if (next === null) return error('ERR value is not a valid float');
        if (next === undefined) return error('ERR increment would produce NaN or Infinity');
        keys.put(key!, next);
        return next;
      },
      '0',
    ),
  ),
  GETBIT: reads(2, ([key, place], keys) => {
    const offset = bitPlace(place!);
    if (offset === null) return error('ERR bit offset is not an integer or out of range');
    return onText(keys, key!, (text) => bitOf(text, offset));
  }),
  SETBIT: grows(3, ([key, place, bit], keys) => {
    const offset = bitPlace(place!);
    if (offset === null) return error('ERR bit offset is not an integer or out of range');
    if (bit !== '0' && bit !== '1') return error('ERR bit is not an integer or out of range');
    return onText(keys, key!, (text) => {
      const at = offset >> 3;
      const mask = 0x80 >> (offset & 7);
      const byte = text.charCodeAt(at) || 0;
      const next = String.fromCharCode(bit === '1' ? byte | mask : byte & ~mask);
      keys.put(key!, text.slice(0, at).padEnd(at, '\0') + next + text.slice(at + 1));
      return bitOf(text, offset);
    });
  }),
};

function storeAll(pairs: readonly string[], keys: KeyAccess): void {
  for (let at = 0; at < pairs.length; at += 2) keys.store(pairs[at]!, pairs[at + 1]!, null);
}

function getrange([key, start, stop]: readonly string[], keys: KeyAccess): Reply {
  if (!isInteger(start!) || !isInteger(stop!)) return NOT_INTEGER;
  return onText(keys, key!, (text) => {
    if (Number(start) < 0 && Number(stop) < 0 && Number(start) > Number(stop)) return '';
    const from = Number(start) < 0 ? Math.max(0, text.length + Number(start)) : Number(start);
    const to = Number(stop) < 0 ? text.length + Number(stop) : Number(stop);
    // A place before the beginning is the beginning.
    return text.slice(from, Math.max(from, Math.max(0, to) + 1));
  });
}

function bitPlace(text: string): number | null {
  const place = integerOf(text);
  return place === null || place < 0n || place >= LONGEST_BYTES * 8 ? null : Number(place);
}

function bitOf(text: string, place: number): number {
  return ((text.charCodeAt(place >> 3) || 0) >> (7 - (place & 7))) & 1;
}

function onText(keys: KeyAccess, key: string, then: (text: string) => Reply, missing = ''): Reply {
  const value = keys.get(key);
  return typeof value === 'object' ? WRONG_TYPE : then(value ?? missing);
}
