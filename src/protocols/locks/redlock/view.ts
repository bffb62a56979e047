import { resourceView, workerLane } from '../common/index.ts';
import type { LaneState } from '../../kit/lane.ts';
import { combineViews, defineView } from '../../kit/program-view.ts';
import { RedisNode, isNeighbourKey, formatValue } from '../../../redis/index.ts';
import { RedlockClient } from './client/client.ts';

/** Shows the keys on each Redis server, the resource, and each client's lock. */
export const { view, lane } = combineViews([
  resourceView,
  defineView(RedlockClient, { lane: clientLane }),
  defineView(RedisNode, {
    role: ({ role }) => role,
    line: (redis) => `${redis.role} ${formatKeys(redis, 8).join(' ') || 'empty'}`,
    lane: (redis) => {
      const { role } = redis;
      const keys = formatKeys(redis, 4);
      return {
        tone: keys.length > 0 ? 'bound' : role === 'replica' ? 'off' : 'rest',
        role: keys.length > 0 ? `${role} with locks` : role,
        label: keys.join(' '),
        fields: {
          role,
          ...Object.fromEntries(
            getLockEntries(redis).map(([key, { value }]) => [key, formatValue(value)]),
          ),
          ...(keys.length > 0 && { deadlinesMs: listDeadlines(redis) }),
        },
      };
    },
  }),
]);

function clientLane({ worker, votesNeeded }: RedlockClient): LaneState {
  const state = workerLane(worker, ({ isBelieved }) => isBelieved);
  const lock = worker.current?.lock;
  const validity = lock?.isBelieved === true && { validityUs: lock.untilUs - lock.sinceUs };
  return { ...state, fields: { ...state.fields, ...validity, votesNeeded } };
}

/** Returns when each key expires on the server's wall clock, or null if it has no TTL. */
function listDeadlines(redis: RedisNode): Record<string, number | null> {
  return Object.fromEntries(
    getLockEntries(redis).map(([key, { deadlineMs }]) => [
      key,
      deadlineMs === null ? null : Number(deadlineMs),
    ]),
  );
}

/** Returns the keys that belong to locks, without those of the other application. */
function getLockEntries({ store }: RedisNode): ReturnType<RedisNode['store']['entries']> {
  return store.entries().filter(([key]) => !isNeighbourKey(key));
}

/** Formats each key with the start of its value, such as `x=ab12`. */
function formatKeys(redis: RedisNode, letters: number): string[] {
  return getLockEntries(redis).map(([key, { value }]) => `${key}=${formatValue(value, letters)}`);
}
