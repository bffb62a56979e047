import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

import { connectRedis } from '../../fault-tolerance/programs/redis-client.mjs';

/** Each command has its own connection, so that concurrent requests do not share one. */
async function redis(...words) {
  const send = connectRedis();
  const reply = await send(...words.map(String));
  send.close();
  return reply.split('\r\n').at(-2).replace('$-1', '');
}

const routes = {
  async 'POST /orders'({ id }) {
    await redis('SADD', 'orders', id);
    await redis('LPUSH', 'jobs', id);
  },
  async 'POST /visits'() {
    const visits = Number(await redis('GET', 'visits'));
    await redis('SET', 'visits', visits + 1);
    return visits + 1;
  },
  'POST /invoices': async () => Number((await redis('INCR', 'invoice')).slice(1)),
  async 'GET /price'() {
    const cached = await redis('GET', 'cached');
    if (cached !== '') return Number(cached);
    const price = Number(await redis('GET', 'price'));
    await redis('SET', 'cached', price);
    return price;
  },
  async 'PUT /price'({ price }) {
    await redis('SET', 'price', price);
    await redis('DEL', 'cached');
  },
  'POST /notes': ({ id }) => redis('SET', id, 1).catch(() => new Promise(() => undefined)),
  'GET /crash': () =>
    redis('NOSUCH').catch((reply) => {
      throw new Error('Failed query\nparams: 1', { cause: new Error(reply.trim()) });
    }),
};

createServer(async (request, response) => {
  const body = request.method === 'GET' ? {} : await json(request);
  response.end(JSON.stringify((await routes[`${request.method} ${request.url}`](body)) ?? null));
}).listen(3000);
