import { NOT_INTEGER, SYNTAX, WRONG_TYPE } from '../errors.ts';
import { floatText, strtod } from '../floats.ts';
import { integerOf, isInteger } from '../integers.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { slice } from './lists.ts';
import { error } from '../reply.ts';
import type { ErrorReply, Reply } from '../reply.ts';
import { byRank, membersOf, onSet, storeMembers } from './sorted-set-members.ts';
import type { Members } from './sorted-set-members.ts';
import { compareBytes } from '../../util/utf8.ts';
import { grows, reads, writes } from './verb.ts';

/** Selects members of a sorted set, in order. */
type Choose = (members: Members) => Members;
type By = 'RANK' | 'BYSCORE' | 'BYLEX';

interface Options {
  readonly by: By;
  readonly isReversed: boolean;
  readonly withScores: boolean;
  readonly limit: readonly [offset: number, count: number] | null;
}

const PLAIN: Options = { by: 'RANK', isReversed: false, withScores: false, limit: null };

/** Commands that read or remove ranges of a sorted set. */
export const sortedSetRangeVerbs: Readonly<Record<string, Verb>> = {
  ZRANGE: reads(3, (args, keys) => range(args, keys, PLAIN, ['BYSCORE', 'BYLEX', 'REV']), Infinity),
  ZREVRANGE: reads(3, (args, keys) => range(args, keys, { ...PLAIN, isReversed: true }), Infinity),
  ZRANGEBYSCORE: reads(3, (args, keys) => range(args, keys, { ...PLAIN, by: 'BYSCORE' }), Infinity),
  ZREVRANGEBYSCORE: reads(
    3,
    (args, keys) => range(args, keys, { ...PLAIN, by: 'BYSCORE', isReversed: true }),
    Infinity,
  ),
  ZRANGEBYLEX: reads(3, (args, keys) => range(args, keys, { ...PLAIN, by: 'BYLEX' }), Infinity),
  ZREVRANGEBYLEX: reads(
    3,
    (args, keys) => range(args, keys, { ...PLAIN, by: 'BYLEX', isReversed: true }),
    Infinity,
  ),
  ZRANGESTORE: grows(
    4,
    ([target, key, from, to, ...words], keys) => {
      const options = optionsOf(words, PLAIN, ['BYSCORE', 'BYLEX', 'REV']);
      if ('error' in options) return options;
      if (options.withScores) return SYNTAX;
      const choose = chooser(from!, to!, options);
      if (typeof choose !== 'function') return choose;
      const source = membersOf(keys, key!);
      if (source === null) return WRONG_TYPE;
      const members = choose(source).toSorted(byRank);
      if (members.length > 0) keys.store(target!, { kind: 'sorted-set', members }, null);
      else if (keys.get(target!) !== undefined) keys.put(target!, null);
      return members.length;
    },
    Infinity,
  ),
  ZCOUNT: counting('BYSCORE'),
  ZLEXCOUNT: counting('BYLEX'),
  ZREMRANGEBYRANK: removing('RANK'),
  ZREMRANGEBYSCORE: removing('BYSCORE'),
  ZREMRANGEBYLEX: removing('BYLEX'),
};

function range(
  [key, from, to, ...words]: readonly string[],
  keys: KeyAccess,
  fixed: Options,
  more: readonly string[] = [],
): Reply {
  const options = optionsOf(words, fixed, more);
  if ('error' in options) return options;
  const choose = chooser(from!, to!, options);
  if (typeof choose !== 'function') return choose;
  return onSet(keys, key!, [], (members) => told(choose(members), options.withScores));
}

export function told(members: Members, withScores: boolean): Reply {
  return members.flatMap(([member, score]) => (withScores ? [member, floatText(score)] : [member]));
}

function counting(by: By): Verb {
  return reads(3, ([key, from, to], keys) => {
    const choose = chooser(from!, to!, { ...PLAIN, by });
    if (typeof choose !== 'function') return choose;
    return onSet(keys, key!, 0, (members) => choose(members).length);
  });
}

function removing(by: By): Verb {
  return writes(3, ([key, from, to], keys) => {
    const choose = chooser(from!, to!, { ...PLAIN, by });
    if (typeof choose !== 'function') return choose;
    return onSet(keys, key!, 0, (members) => {
      const gone = new Set(choose(members));
      if (gone.size > 0)
        storeMembers(
          keys,
          key!,
          members.filter((member) => !gone.has(member)),
          members,
        );
      return gone.size;
    });
  });
}

function optionsOf(
  words: readonly string[],
  fixed: Options,
  more: readonly string[],
): Options | ErrorReply {
  let options = fixed;
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!.toUpperCase();
    if (word === 'WITHSCORES') options = { ...options, withScores: true };
    else if (word === 'LIMIT' && at + 2 < words.length) {
      const [offset, count] = [integerOf(words[at + 1]!), integerOf(words[at + 2]!)];
      if (offset === null || count === null) return NOT_INTEGER;
      options = { ...options, limit: [Number(offset), Number(count)] };
      at += 2;
    } else if (!more.includes(word)) return SYNTAX;
    else if (word === 'REV') options = { ...options, isReversed: true };
    else options = { ...options, by: word as By };
  }
  if (options.limit !== null && options.by === 'RANK')
    return error(
      'ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX',
    );
  if (options.withScores && options.by === 'BYLEX')
    return error('ERR syntax error, WITHSCORES not supported in combination with BYLEX');
  return options;
}

/** A reversed range lists its upper bound first. */
function chooser(
  from: string,
  to: string,
  { by, isReversed, limit }: Options,
): Choose | ErrorReply {
  if (by === 'RANK') {
    if (!isInteger(from) || !isInteger(to)) return NOT_INTEGER;
    return (members) =>
      slice(isReversed ? members.toReversed() : members, Number(from), Number(to));
  }
  const [least, greatest] = isReversed ? [to, from] : [from, to];
  const fits = by === 'BYSCORE' ? byScore(least, greatest) : byWord(least, greatest);
  if (typeof fits !== 'function') return fits;
  return (members) => {
    const found = members.filter(fits);
    if (isReversed) found.reverse();
    if (limit === null) return found;
    const [offset, count] = limit;
    if (offset < 0) return [];
    return found.slice(offset, count < 0 ? undefined : offset + count);
  };
}

type Fits = (member: Members[number]) => boolean;

function byScore(least: string, greatest: string): Fits | ErrorReply {
  const [low, high] = [boundOf(least), boundOf(greatest)];
  if (low === null || high === null) return error('ERR min or max is not a float');
  return ([, score]) =>
    (low.isOpen ? score > low.score : score >= low.score) &&
    (high.isOpen ? score < high.score : score <= high.score);
}

function boundOf(text: string): { readonly score: number; readonly isOpen: boolean } | null {
  const isOpen = text.startsWith('(');
  const score = strtod(isOpen ? text.slice(1) : text);
  return score === null || Number.isNaN(score) ? null : { score, isOpen };
}

function byWord(least: string, greatest: string): Fits | ErrorReply {
  if (![least, greatest].every((text) => /^(?:[-+]$|[[(])/.test(text)))
    return error('ERR min or max not valid string range item');
  const compare = (word: string, bound: string): number => {
    if (bound === '-') return 1;
    return bound === '+' ? -1 : compareBytes(word, bound.slice(1));
  };
  return ([member]) => {
    const [low, high] = [compare(member, least), compare(member, greatest)];
    return (
      (least.startsWith('[') ? low >= 0 : low > 0) &&
      (greatest.startsWith('[') ? high <= 0 : high < 0)
    );
  };
}
