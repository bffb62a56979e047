// A ticket sale with a small stock. The bug: the stock can change between the check and the sale.
import { randomUUID } from 'node:crypto';

import { connectRedis } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const redis = connectRedis();

const SELL = `
  if tonumber(redis.call('get', KEYS[1]) or 0) < 1 then return 0 end
  redis.call('decr', KEYS[1])
  redis.call('rpush', KEYS[2], ARGV[1])
  return 1`;

async function sell(stockKey, ticketsKey, ticket) {
  if (!IS_BUGGY) return (await redis.eval(SELL, 2, stockKey, ticketsKey, ticket)) === 1;
  if (Number(await redis.get(stockKey)) < 1) return false;
  await redis.multi().decr(stockKey).rpush(ticketsKey, ticket).exec();
  return true;
}

serve({
  async 'POST /events'({ body }) {
    const id = randomUUID();
    await redis.set(`event:${id}:stock`, body.stock);
    return [201, { id, stock: body.stock }];
  },
  async 'GET /events/:id'({ params: { id } }) {
    return [200, { id, stock: Number(await redis.get(`event:${id}:stock`)) }];
  },
  async 'POST /events/:id/tickets'({ params: { id }, body }) {
    const ticket = { id: randomUUID(), buyer: body.buyer, soldAt: new Date().toISOString() };
    const isSold = await sell(`event:${id}:stock`, `event:${id}:tickets`, JSON.stringify(ticket));
    return isSold ? [201, ticket] : [409, { error: 'sold out' }];
  },
});
