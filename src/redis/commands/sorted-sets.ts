import { floatText, strtod } from '../floats.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { error, NIL, type ErrorReply, type Reply } from '../reply.ts';
import { byRank, membersOf, onSet, storeMembers, type Members } from './sorted-set-members.ts';
import { zadd } from './zadd.ts';
import { scan } from './cursor.ts';
import { draw } from './drawing.ts';
import { NOT_POSITIVE, SYNTAX, WRONG_TYPE } from '../errors.ts';
import { integerOf } from '../integers.ts';
import { firstOf } from './lists.ts';
import { told } from './sorted-set-ranges.ts';
import { grows, reads, writes } from './verb.ts';

/** Sorted set commands other than the range commands. */
export const sortedSetVerbs: Readonly<Record<string, Verb>> = {
  ZADD: { arity: [3, Infinity], needsFile: true, grows: true, run: zadd },
  ZREM: { arity: [2, Infinity], needsFile: true, run: zrem },
  ZCARD: {
    arity: [1, 1],
    needsFile: false,
    run: ([key], keys) => onSet(keys, key!, 0, ({ length }) => length),
  },
  ZSCORE: { arity: [2, 2], needsFile: false, run: zscore },
  ZINCRBY: {
    arity: [3, 3],
    needsFile: true,
    grows: true,
    run: ([key, ...pair], keys) => zadd([key!, 'INCR', ...pair], keys),
  },
  ZRANK: reads(2, ([key, member], keys) => rank(keys, key!, member!, false)),
  ZREVRANK: reads(2, ([key, member], keys) => rank(keys, key!, member!, true)),
  ZMSCORE: reads(
    2,
    ([key, ...names], keys) =>
      onSet(
        keys,
        key!,
        names.map(() => NIL),
        (members) => {
          const scores = new Map(members);
          return names.map((name) => (scores.has(name) ? floatText(scores.get(name)!) : NIL));
        },
      ),
    Infinity,
  ),
  ZPOPMIN: writes(1, (args, keys) => zpop(args, keys, 'MIN'), Infinity),
  ZPOPMAX: writes(1, (args, keys) => zpop(args, keys, 'MAX'), Infinity),
  ZMPOP: writes(3, zmpop, Infinity),
  ZRANDMEMBER: reads(1, zrandmember, Infinity),
  ZSCAN: reads(
    2,
    ([key, ...words], keys) => {
      const members = membersOf(keys, key!);
      if (members === null) return WRONG_TYPE;
      const scores = new Map(members);
      return scan(words, [...scores.keys()], (name) => [name, floatText(scores.get(name)!)]);
    },
    Infinity,
  ),
  ZUNION: joined('UNION'),
  ZINTER: joined('INTER'),
  ZDIFF: joined('DIFF'),
  ZUNIONSTORE: storing('UNION'),
  ZINTERSTORE: storing('INTER'),
  ZDIFFSTORE: storing('DIFF'),
};

function zrem([key, ...members]: readonly string[], keys: KeyAccess): Reply {
  return onSet(keys, key!, 0, (before) => {
    const rest = before.filter(([member]) => !members.includes(member));
    storeMembers(keys, key!, rest, before);
    return before.length - rest.length;
  });
}

function zscore([key, member]: readonly string[], keys: KeyAccess): Reply {
  return onSet(keys, key!, NIL, (members) => {
    const score = new Map(members).get(member!);
    return score === undefined ? NIL : floatText(score);
  });
}

function rank(keys: KeyAccess, key: string, member: string, isReversed: boolean): Reply {
  return onSet(keys, key, NIL, (members) => {
    const at = members.findIndex(([name]) => name === member);
    if (at < 0) return NIL;
    return isReversed ? members.length - 1 - at : at;
  });
}

type End = 'MIN' | 'MAX';

function take(keys: KeyAccess, key: string, members: Members, count: number, end: End): Members {
  const rest = Math.max(0, members.length - count);
  const taken = end === 'MIN' ? members.slice(0, count) : members.slice(rest).toReversed();
  if (taken.length > 0)
    storeMembers(keys, key, end === 'MIN' ? members.slice(count) : members.slice(0, rest), members);
  return taken;
}

function zpop([key, text, ...more]: readonly string[], keys: KeyAccess, end: End): Reply {
  if (more.length > 0) return SYNTAX;
  const count = text === undefined ? 1n : integerOf(text);
  if (count === null || count < 0n) return NOT_POSITIVE;
  return onSet(keys, key!, [], (members) =>
    told(take(keys, key!, members, Number(count), end), true),
  );
}

/** `ZMPOP numkeys key... MIN|MAX [COUNT n]` pops from the first non-empty key. */
function zmpop([text, ...words]: readonly string[], keys: KeyAccess): Reply {
  const asked = firstOf(text!, words);
  if ('error' in asked) return asked;
  const end = asked.side.toUpperCase();
  if (end !== 'MIN' && end !== 'MAX') return SYNTAX;
  for (const name of asked.names) {
    const members = membersOf(keys, name);
    if (members === null) return WRONG_TYPE;
    if (members.length === 0) continue;
    const taken = take(keys, name, members, asked.count, end);
    return [name, taken.map(([member, score]) => [member, floatText(score)])];
  }
  return NIL;
}

function zrandmember([key, count, ...options]: readonly string[], keys: KeyAccess): Reply {
  const withScores = options[0]?.toUpperCase() === 'WITHSCORES';
  if (options.length > 1 || (options.length === 1 && !withScores)) return SYNTAX;
  return onSet(keys, key!, count === undefined ? NIL : [], (members) => {
    if (count === undefined) return members[keys.below(members.length)]![0];
    const drawn = draw(members, count, keys);
    return 'error' in drawn ? drawn : told(drawn, withScores);
  });
}

type Way = 'UNION' | 'INTER' | 'DIFF';

interface Joining {
  readonly members: Members;
  readonly withScores: boolean;
}

function joined(way: Way): Verb {
  return reads(
    2,
    (words, keys) => {
      const result = join(way, words, keys);
      return 'error' in result ? result : told(result.members, result.withScores);
    },
    Infinity,
  );
}

function storing(way: Way): Verb {
  return grows(
    3,
    ([target, ...words], keys) => {
      const result = join(way, words, keys);
      if ('error' in result) return result;
      if (result.withScores) return SYNTAX;
      const { members } = result;
      if (members.length > 0) keys.store(target!, { kind: 'sorted-set', members }, null);
      else if (keys.get(target!) !== undefined) keys.put(target!, null);
      return members.length;
    },
    Infinity,
  );
}

const AGGREGATES: Readonly<Record<string, (a: number, b: number) => number>> = {
  // Redis treats inf + -inf as 0.
  SUM: (a, b) => (Number.isNaN(a + b) ? 0 : a + b),
  MIN: Math.min,
  MAX: Math.max,
};

function join(
  way: Way,
  [text, ...words]: readonly string[],
  keys: KeyAccess,
): Joining | ErrorReply {
  const count = integerOf(text!);
  if (count === null) return error('ERR value is not an integer or out of range');
  if (count < 1n)
    return error(`ERR at least 1 input key is needed for 'z${way.toLowerCase()}' command`);
  if (count > words.length) return SYNTAX;
  const names = words.slice(0, Number(count));
  const found = names.map((name) => scoresOf(keys, name));
  if (found.includes(null)) return WRONG_TYPE;
  let weights = names.map(() => 1);
  let aggregate = AGGREGATES['SUM']!;
  let withScores = false;
  const rest = words.slice(names.length);
  for (let at = 0; at < rest.length; at += 1) {
    const word = rest[at]!.toUpperCase();
    const chosen = AGGREGATES[rest[at + 1]?.toUpperCase() ?? ''];
    if (word === 'WITHSCORES') withScores = true;
    else if (word === 'AGGREGATE' && way !== 'DIFF' && chosen !== undefined) {
      aggregate = chosen;
      at += 1;
    } else if (word === 'WEIGHTS' && way !== 'DIFF' && at + names.length < rest.length) {
      weights = rest.slice(at + 1, at + 1 + names.length).map((weight) => strtod(weight) ?? NaN);
      if (weights.some(Number.isNaN)) return error('ERR weight value is not a float');
      at += names.length;
    } else return SYNTAX;
  }
  const sets = (found as readonly Scores[]).map((scores, at) => weighted(scores, weights[at]!));
  return { members: joinAll(way, sets, aggregate), withScores };
}

type Scores = ReadonlyMap<string, number>;

function joinAll(
  way: Way,
  [first, ...others]: readonly Scores[],
  aggregate: (a: number, b: number) => number,
): Members {
  const result = new Map(first);
  for (const scores of others) {
    if (way === 'UNION')
      for (const [member, score] of scores)
        result.set(member, result.has(member) ? aggregate(result.get(member)!, score) : score);
    else
      for (const [member, score] of result)
        if (scores.has(member) !== (way === 'INTER')) result.delete(member);
        else if (way === 'INTER') result.set(member, aggregate(score, scores.get(member)!));
  }
  return [...result].sort(byRank);
}

/** The members of a plain set have score 1. */
function scoresOf(keys: KeyAccess, key: string): Scores | null {
  const value = keys.get(key);
  if (value === undefined) return new Map();
  if (typeof value === 'string') return null;
  if (value.kind === 'set') return new Map(value.members.map((member) => [member, 1]));
  return value.kind === 'sorted-set' ? new Map(value.members) : null;
}

function weighted(scores: Scores, weight: number): Scores {
  return weight === 1
    ? scores
    : new Map([...scores].map(([member, score]) => [member, score * weight || 0]));
}
