import { scan } from './cursor.ts';
import { draw, drawDifferent } from './drawing.ts';
import { NOT_POSITIVE, SYNTAX, WRONG_TYPE } from '../errors.ts';
import { integerOf } from '../integers.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { NIL, error } from '../reply.ts';
import type { Reply } from '../reply.ts';
import { grows, reads, writes } from './verb.ts';

type Members = readonly string[];
type Join = (sets: readonly Members[]) => Members;

const intersection: Join = ([first = [], ...others]) => {
  const rest = others.map((members) => new Set(members));
  return first.filter((member) => rest.every((set) => set.has(member)));
};
const union: Join = (sets) => [...new Set(sets.flat())];
const difference: Join = ([first = [], ...others]) => {
  const rest = new Set(others.flat());
  return first.filter((member) => !rest.has(member));
};

export const setVerbs: Readonly<Record<string, Verb>> = {
  SADD: grows(
    2,
    ([key, ...added], keys) =>
      onMembers(keys, key!, (members) => {
        const next = new Set([...members, ...added]);
        if (next.size > members.length) store(keys, key!, [...next]);
        return next.size - members.length;
      }),
    Infinity,
  ),
  SREM: writes(
    2,
    ([key, ...removed], keys) =>
      onMembers(keys, key!, (members) => {
        const rest = difference([members, removed]);
        if (rest.length < members.length) store(keys, key!, rest);
        return members.length - rest.length;
      }),
    Infinity,
  ),
  SMEMBERS: reads(1, ([key], keys) => onMembers(keys, key!, (members) => members)),
  SCARD: reads(1, ([key], keys) => onMembers(keys, key!, ({ length }) => length)),
  SISMEMBER: reads(2, ([key, member], keys) =>
    onMembers(keys, key!, (members) => (members.includes(member!) ? 1 : 0)),
  ),
  SMISMEMBER: reads(
    2,
    ([key, ...asked], keys) =>
      onMembers(keys, key!, (members) => asked.map((one) => (members.includes(one) ? 1 : 0))),
    Infinity,
  ),
  SPOP: writes(1, spop, Infinity),
  SRANDMEMBER: reads(
    1,
    ([key, count, ...more], keys) => {
      if (more.length > 0) return SYNTAX;
      return onMembers(keys, key!, (members) => {
        if (count !== undefined) return draw(members, count, keys);
        return members.length === 0 ? NIL : members[keys.below(members.length)]!;
      });
    },
    Infinity,
  ),
  SMOVE: writes(3, smove),
  SINTER: joined(intersection),
  SUNION: joined(union),
  SDIFF: joined(difference),
  SINTERSTORE: storing(intersection),
  SUNIONSTORE: storing(union),
  SDIFFSTORE: storing(difference),
  SINTERCARD: reads(2, sintercard, Infinity),
  SSCAN: reads(
    2,
    ([key, ...words], keys) =>
      onMembers(keys, key!, (members) => scan(words, members, (member) => [member])),
    Infinity,
  ),
};

function spop([key, text, ...more]: readonly string[], keys: KeyAccess): Reply {
  if (more.length > 0) return SYNTAX;
  const count = text === undefined ? 1n : integerOf(text);
  if (count === null || count < 0n) return NOT_POSITIVE;
  return onMembers(keys, key!, (members) => {
    const popped = drawDifferent(members, Number(count), keys.below);
    if (popped.length > 0) store(keys, key!, difference([members, popped]));
    return text === undefined ? (popped[0] ?? NIL) : popped;
  });
}

function smove([source, target, member]: readonly string[], keys: KeyAccess): Reply {
  return onMembers(keys, source!, (from) => {
    if (from.length === 0) return 0;
    return onMembers(keys, target!, (to) => {
      if (!from.includes(member!)) return 0;
      if (source === target) return 1;
      store(keys, source!, difference([from, [member!]]));
      if (!to.includes(member!)) store(keys, target!, [...to, member!]);
      return 1;
    });
  });
}

function joined(join: Join): Verb {
  return reads(1, (names, keys) => onAll(keys, names, join), Infinity);
}

function storing(join: Join): Verb {
  return grows(
    2,
    ([target, ...names], keys) =>
      onAll(keys, names, (sets) => {
        const members = join(sets);
        if (members.length > 0) keys.store(target!, { kind: 'set', members }, null);
        else if (keys.get(target!) !== undefined) keys.put(target!, null);
        return members.length;
      }),
    Infinity,
  );
}

function sintercard([text, ...words]: readonly string[], keys: KeyAccess): Reply {
  const count = integerOf(text!);
  if (count === null || count < 1n) return error('ERR numkeys should be greater than 0');
  if (count > words.length) return error("ERR Number of keys can't be greater than number of args");
  const [option, most = '0', ...more] = words.slice(Number(count));
  if (more.length > 0 || (option !== undefined && option.toUpperCase() !== 'LIMIT')) return SYNTAX;
  const limit = integerOf(most);
  if (limit === null || limit < 0n) return error("ERR LIMIT can't be negative");
  return onAll(keys, words.slice(0, Number(count)), (sets) => {
    const { length } = intersection(sets);
    return limit === 0n ? length : Math.min(length, Number(limit));
  });
}

function store(keys: KeyAccess, key: string, members: Members): void {
  keys.put(key, members.length === 0 ? null : { kind: 'set', members });
}

function onAll(
  keys: KeyAccess,
  names: readonly string[],
  then: (sets: readonly Members[]) => Reply,
): Reply {
  const sets = names.map((name) => membersOf(keys, name));
  return sets.includes(null) ? WRONG_TYPE : then(sets as readonly Members[]);
}

function onMembers(keys: KeyAccess, key: string, then: (members: Members) => Reply): Reply {
  const members = membersOf(keys, key);
  return members === null ? WRONG_TYPE : then(members);
}

/** Returns an empty list for a missing key, and null for a key of another type. */
function membersOf(keys: KeyAccess, key: string): Members | null {
  const value = keys.get(key);
  if (value === undefined) return [];
  return typeof value === 'object' && value.kind === 'set' ? value.members : null;
}
