import { toldResource, workerLane } from '../common/index.ts';
import { tellPrograms, told } from '../../kit/program-view.ts';
import { RedisNode, isNeighbours, shown } from '../../../redis/index.ts';
import { RedlockClient } from './client/client.ts';

/** Shows the keys on each Redis server, the resource, and each client's lock. */
export const { view, lane } = tellPrograms([
  toldResource,
  told(RedlockClient, { lane: ({ worker }) => workerLane(worker) }),
  told(RedisNode, {
    role: ({ role }) => role,
    line: (redis) => `${redis.role} ${keysOf(redis, 8).join(' ') || 'empty'}`,
    lane: (redis) => {
      const { role } = redis;
      const keys = keysOf(redis, 4);
      return {
        tone: keys.length > 0 ? 'bound' : role === 'replica' ? 'off' : 'rest',
        role: keys.length > 0 ? `${role} with locks` : role,
        label: keys.join(' '),
        fields: {
          role,
          ...Object.fromEntries(ownEntries(redis).map(([key, { value }]) => [key, shown(value)])),
        },
      };
    },
  }),
]);

/** Returns the keys that belong to locks, without those of the other application. */
function ownEntries({ store }: RedisNode): ReturnType<RedisNode['store']['entries']> {
  return store.entries().filter(([key]) => !isNeighbours(key));
}

/** Formats each key with the start of its value, such as `x=ab12`. */
function keysOf(redis: RedisNode, letters: number): string[] {
  return ownEntries(redis).map(([key, { value }]) => `${key}=${shown(value, letters)}`);
}
