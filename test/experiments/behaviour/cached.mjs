// The bug: a slow read caches the old count after an increment has invalidated it. The entry
// expires, and the heartbeat has nothing to do with it.
import { createServer } from 'node:http';

import { send } from './redis.mjs';

async function read() {
  const cached = await send('GET cached');
  if (cached > 0) return cached;
  const count = 1 + (await send('GET count'));
  await send(`SET cached ${count} EX 120`);
  return count;
}

createServer(async (request, response) => {
  if (request.method === 'GET') return response.end(JSON.stringify({ count: await read() }));
  await send('INCR count');
  await send('DEL cached');
  response.end('{}');
}).listen(3000);

setInterval(() => fetch('http://monitor/heartbeats', { method: 'POST' }), 60_000);
