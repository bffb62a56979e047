// Needs redis-server on the PATH.
import { setTimeout as sleep } from 'node:timers/promises';

import * as real from '../real-world.mjs';
import { compareReplicas } from './client.js';

await real.confirm(async (hasFault) => {
  const redis = await real.startRedis();
  const proxy = await real.startProxy(redis.port);
  const urls = [];
  for (const { port } of [redis, proxy]) {
    const editor = await real.startService({ REDIS_HOST: real.HOST, REDIS_PORT: port });
    urls.push(`ws://${real.HOST}:${editor.port}`);
  }
  return compareReplicas(urls, async () => {
    if (!hasFault) return;
    proxy.isDown = true;
    proxy.resetAll();
    setTimeout(() => (proxy.isDown = false), 2000);
    await sleep(1000);
  });
});
