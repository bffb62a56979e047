import { setTimeout as sleep } from 'node:timers/promises';

import { connectRedis } from './redis-client.mjs';

const { SOURCE = 'pop', ON_ERROR = 'retry', RETRY_MS = '200', LEAK } = process.env;

const sources = {
  async pop(redis) {
    for (;;) await redis('BRPOP', 'jobs', '0');
  },
  async poll(redis) {
    for (;;) await Promise.all([redis('RPOP', 'jobs'), sleep(200)]);
  },
  async stream(redis) {
    for (;;) await redis('XREADGROUP', 'GROUP', 'g', 'w', 'BLOCK', '5000', 'STREAMS', 's', '>');
  },
  async subscribe(redis, closed) {
    await redis('SUBSCRIBE', 'news');
    await closed;
    throw 'connection lost';
  },
  async finite(redis) {
    await redis('BRPOP', 'jobs', '2');
    process.exit();
  },
};

if (LEAK === 'time') setInterval(() => setInterval(() => undefined, 600_000), 400);
if (SOURCE === 'stream') await connectRedis()('XGROUP', 'CREATE', 's', 'g', '$', 'MKSTREAM');
for (;;) {
  let redis;
  const closed = new Promise((resolve) => (redis = connectRedis(resolve)));
  await sources[SOURCE](redis, closed).catch((error) => console.log(error));
  redis.close();
  if (ON_ERROR === 'exit') break;
  if (ON_ERROR === 'idle') await new Promise(() => setInterval(() => undefined, 60_000));
  await sleep(Number(RETRY_MS));
}
