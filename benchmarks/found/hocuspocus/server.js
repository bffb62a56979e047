import { Redis } from '@hocuspocus/extension-redis';
import { Server } from '@hocuspocus/server';

const { REDIS_HOST, REDIS_PORT = 6379, HOST = '0.0.0.0', PORT = 3000 } = process.env;
const redis = new Redis({ host: REDIS_HOST, port: Number(REDIS_PORT) });
for (const connection of [redis.pub, redis.sub])
  connection.on('error', ({ message }) => console.error(message));
await new Server({ address: HOST, port: Number(PORT), quiet: true, extensions: [redis] }).listen();
