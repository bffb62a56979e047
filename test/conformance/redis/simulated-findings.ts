import type { AofMode } from '../../../src/redis/persistence/append-only-file.ts';
import { OneRedis } from '../../redis/one-redis.ts';
import { findings, type FindingsServer, type RedisFindings } from './redis-findings.ts';

export const GOLDEN = new URL('../../golden/redis-7.0.15-findings.json', import.meta.url);

/** Adapts a simulated server to the interface that is also used for real ones. */
function simulated(aof: AofMode): Promise<FindingsServer> {
  const redis = new OneRedis({ aof });
  return Promise.resolve({
    send: (command) => Promise.resolve(redis.send(command)),
    wait: (ms) => {
      redis.wait(ms);
      return Promise.resolve();
    },
    restart: (downMs) => {
      redis.kill();
      redis.wait(downMs);
      redis.restart();
      return Promise.resolve();
    },
  });
}

let simulatedFindings: RedisFindings | null = null;
export async function getSimulatedFindings(): Promise<RedisFindings> {
  return (simulatedFindings ??= await findings(simulated));
}
