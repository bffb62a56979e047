import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import Redis from 'ioredis';

import { logError } from './process.js';

const LOCK_TTL_MS = 10_000;
const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end`;

/** Does not send a command again after a reconnect, because it may have run already. */
export function connectRedis() {
  const options = { commandTimeout: 2000, keepAlive: 5000, autoResendUnfulfilledCommands: false };
  return new Redis({ host: 'redis', ...options }).on('error', logError);
}

/** Runs `work` under a lock. Throws if the lock stays taken for 2 s. */
export async function withLock(redis, key, work) {
  const token = randomUUID();
  try {
    for (let attempt = 1; !(await redis.set(key, token, 'PX', LOCK_TTL_MS, 'NX')); attempt += 1) {
      if (attempt === 40) throw new Error(`${key} is taken`);
      await sleep(50);
    }
    return await work();
  } finally {
    await redis.eval(RELEASE, 1, key, token).catch(logError);
  }
}
