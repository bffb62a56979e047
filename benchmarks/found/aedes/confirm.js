// Needs redis-server on the PATH.
import { setTimeout as sleep } from 'node:timers/promises';

import * as real from '../real-world.mjs';
import { publishAndReceive } from './client.js';

await real.confirm(async (hasFault) => {
  const redis = await real.startRedis();
  const proxy = await real.startProxy(redis.port);
  const env = { REDIS_HOST: real.HOST, REDIS_PORT: proxy.port };
  const broker = await real.startService(env);
  // The broker cannot store the message before it is killed.
  if (hasFault) proxy.onRequest = (bytes) => bytes.includes('order-17') && 'lose request';
  return publishAndReceive(`mqtt://${real.HOST}:${broker.port}`, async () => {
    // The control run restarts the broker too, so it shows that stored messages survive.
    await sleep(hasFault ? 0 : 1000);
    await broker.kill();
    await real.startService(env, broker.port);
  });
});
