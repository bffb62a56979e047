import { floatText } from '../floats.ts';
import type { KeyAccess, Verb } from '../key-access.ts';
import { NIL } from '../reply.ts';
import type { Reply } from '../reply.ts';
import { onSet, storeMembers } from './sorted-set-members.ts';
import { zadd } from './zadd.ts';

/** The sorted set commands that timeouts are kept with. */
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
