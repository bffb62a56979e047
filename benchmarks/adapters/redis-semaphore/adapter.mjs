import Redis from 'ioredis';
import { Mutex } from 'redis-semaphore';

export function client({ timeoutMs }) {
  const redis = new Redis({ host: 'cache' }).on('error', () => {});
  return {
    async withLock(key, work) {
      const mutex = new Mutex(redis, key, { lockTimeout: timeoutMs, onLockLost() {} });
      await mutex.acquire();
      await work({ isHeld: () => mutex.isAcquired });
      await mutex.release();
    },
  };
}
