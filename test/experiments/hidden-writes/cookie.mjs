// Each response sets a new cookie. Only a later request shows whether an order is complete.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';

import { send } from '../behaviour/redis.mjs';

const { VARIANT } = process.env;

async function handle({ url, headers }) {
  if (url === '/login') return 200;
  if (VARIANT === 'session' && headers.cookie === undefined) return 401;
  if (url !== '/orders') return (await send('GET invoice')) ? 200 : 404;
  if (await send('GET order')) return 409;
  await send(VARIANT === 'fixed' ? 'MSET order 1 invoice 1' : 'SET order 1');
  await send('SET invoice 1');
  return 201;
}

createServer(async (request, response) => {
  response.writeHead(await handle(request), { 'set-cookie': `sid=${randomUUID()}` }).end();
}).listen(3000);
