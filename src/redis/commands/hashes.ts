import { scan } from './cursor.ts';
import { decimalSum } from '../decimals.ts';
import { draw } from './drawing.ts';
import { NOT_INTEGER, SYNTAX, WRONG_TYPE, wrongArity } from '../errors.ts';
import { MAX_INTEGER, MIN_INTEGER, integerOf, integerReply } from '../integers.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { NIL, OK, error, isError } from '../reply.ts';
import type { Reply } from '../reply.ts';
import type { HashValue } from '../value.ts';
import { grows, reads, writes } from './verb.ts';

type Fields = HashValue['fields'];

export const hashVerbs: Readonly<Record<string, Verb>> = {
  HSET: grows(3, (args, keys) => hset('hset', args, keys), Infinity),
  HMSET: grows(
    3,
    (args, keys) => {
      const reply = hset('hmset', args, keys);
      return isError(reply) ? reply : OK;
    },
    Infinity,
  ),
  HSETNX: grows(3, ([key, field, value], keys) =>
    onHash(keys, key!, (fields) => {
      if (valueOf(fields, field!) !== undefined) return 0;
      store(keys, key!, [...fields, [field!, value!]]);
      return 1;
    }),
  ),
  HGET: reads(2, ([key, field], keys) =>
    onHash(keys, key!, (fields) => valueOf(fields, field!) ?? NIL),
  ),
  HMGET: reads(
    2,
    ([key, ...names], keys) =>
      onHash(keys, key!, (fields) => names.map((name) => valueOf(fields, name) ?? NIL)),
    Infinity,
  ),
  HGETALL: reads(1, ([key], keys) => onHash(keys, key!, (fields) => fields.flat())),
  HKEYS: reads(1, ([key], keys) => onHash(keys, key!, (fields) => fields.map(([name]) => name))),
  HVALS: reads(1, ([key], keys) =>
    onHash(keys, key!, (fields) => fields.map(([, value]) => value)),
  ),
  HLEN: reads(1, ([key], keys) => onHash(keys, key!, ({ length }) => length)),
  HEXISTS: reads(2, ([key, field], keys) =>
    onHash(keys, key!, (fields) => (valueOf(fields, field!) === undefined ? 0 : 1)),
  ),
  HSTRLEN: reads(2, ([key, field], keys) =>
    onHash(keys, key!, (fields) => keys.lengthOf(valueOf(fields, field!) ?? '')),
  ),
  HDEL: writes(
    2,
    ([key, ...names], keys) =>
      onHash(keys, key!, (fields) => {
        const rest = fields.filter(([name]) => !names.includes(name));
        if (rest.length < fields.length) store(keys, key!, rest);
        return fields.length - rest.length;
      }),
    Infinity,
  ),
  HINCRBY: grows(3, hincrby),
  HINCRBYFLOAT: grows(3, hincrbyfloat),
  HRANDFIELD: reads(1, hrandfield, Infinity),
  HSCAN: reads(
    2,
    ([key, ...words], keys) =>
      onHash(keys, key!, (fields) => {
        const values = new Map(fields);
        return scan(words, [...values.keys()], (name) => [name, values.get(name)!]);
      }),
    Infinity,
  ),
};

function valueOf(fields: Fields, field: string): string | undefined {
  return fields.find(([name]) => name === field)?.[1];
}

/** An existing field keeps its position. */
function withField(fields: Fields, field: string, value: string): Fields {
  const at = fields.findIndex(([name]) => name === field);
  return at < 0 ? [...fields, [field, value]] : fields.with(at, [field, value]);
}

function hset(verb: string, [key, ...pairs]: readonly string[], keys: KeyAccess): Reply {
  if (pairs.length % 2 !== 0) return wrongArity(verb);
  return onHash(keys, key!, (before) => {
    const fields = new Map(before);
    for (let at = 0; at < pairs.length; at += 2) fields.set(pairs[at]!, pairs[at + 1]!);
    store(keys, key!, [...fields]);
    return fields.size - before.length;
  });
}

function hincrby([key, field, text]: readonly string[], keys: KeyAccess): Reply {
  const by = integerOf(text!);
  if (by === null) return NOT_INTEGER;
  return onHash(keys, key!, (fields) => {
    const value = integerOf(valueOf(fields, field!) ?? '0');
    if (value === null) return error('ERR hash value is not an integer');
    const next = value + by;
    if (next > MAX_INTEGER || next < MIN_INTEGER)
      return error('ERR increment or decrement would overflow');
    store(keys, key!, withField(fields, field!, String(next)));
    return integerReply(next);
  });
}

function hincrbyfloat([key, field, by]: readonly string[], keys: KeyAccess): Reply {
  const size = decimalSum('0', by!);
  if (size === null) return error('ERR value is not a valid float');
  if (size === undefined) return error('ERR value is NaN or Infinity');
  return onHash(keys, key!, (fields) => {
    const next = decimalSum(valueOf(fields, field!) ?? '0', by!);
    if (next === null) return error('ERR hash value is not a float');
    if (next === undefined) return error('ERR increment would produce NaN or Infinity');
    store(keys, key!, withField(fields, field!, next));
    return next;
  });
}

function hrandfield([key, count, ...options]: readonly string[], keys: KeyAccess): Reply {
  const withValues = options[0]?.toUpperCase() === 'WITHVALUES';
  if (options.length > 1 || (options.length === 1 && !withValues)) return SYNTAX;
  return onHash(keys, key!, (fields) => {
    if (count === undefined)
      return fields.length === 0 ? NIL : fields[keys.below(fields.length)]![0];
    const drawn = draw(fields, count, keys);
    if ('error' in drawn) return drawn;
    return drawn.flatMap(([name, value]) => (withValues ? [name, value] : [name]));
  });
}

function store(keys: KeyAccess, key: string, fields: Fields): void {
  keys.put(key, fields.length === 0 ? null : { kind: 'hash', fields });
}

/** Calls `then` with the fields of the hash. A missing key has no fields. */
function onHash(keys: KeyAccess, key: string, then: (fields: Fields) => Reply): Reply {
  const value = keys.get(key);
  if (value === undefined) return then([]);
  return typeof value === 'object' && value.kind === 'hash' ? then(value.fields) : WRONG_TYPE;
}
