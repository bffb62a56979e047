import { toldResource, workerLane } from '../common/index.ts';
import { tellPrograms, told } from '../../kit/program-view.ts';
import { RedisNode, isNeighbours, shown } from '../../../redis/index.ts';
import { RedlockClient } from './client/client.ts';

/** Redis servers with the locks they hold, the resource, and clients that wait for or hold a lock. */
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

/** What the locks have there, not what others keep beside them. */
function ownEntries({ store }: RedisNode): ReturnType<RedisNode['store']['entries']> {
  return store.entries().filter(([key]) => !isNeighbours(key));
}

/** `x=ab12`: keys with the beginnings of their values. */
function keysOf(redis: RedisNode, letters: number): string[] {
  return ownEntries(redis).map(([key, { value }]) => `${key}=${shown(value, letters)}`);
}
