// An auction. A bid takes a Redis lock, and is refused while another bid holds it.
import { randomUUID } from 'node:crypto';

import { connectMongodb, connectRedis } from '../services/lib/connections.js';
import { logError, serve } from '../services/lib/serve.js';

const UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end";
const BUSY = [423, { error: 'another bid is in progress' }];
const lots = (await connectMongodb()).collection('lots');
const redis = connectRedis();

async function raise(_id, { bidder, increment }) {
  const lot = await lots.findOne({ _id });
  if (lot === null) return [404, { error: 'no such lot' }];
  const bid = { price: lot.price + increment, leader: bidder, bidAt: new Date() };
  // The condition protects the lot if the lock has expired.
  const { matchedCount } = await lots.updateOne({ _id, price: lot.price }, { $set: bid });
  return matchedCount === 1 ? [201, bid] : BUSY;
}

serve({
  async 'POST /lots'({ body }) {
    const { insertedId } = await lots.insertOne({ _id: randomUUID(), price: body.price });
    return [201, { id: insertedId }];
  },
  'GET /lots/:id': async ({ params }) => [200, await lots.findOne({ _id: params.id })],
  async 'POST /lots/:id/bids'({ params: { id }, body }) {
    const token = randomUUID();
    if ((await redis.set(`lock:${id}`, token, 'PX', 3000, 'NX')) === null) return BUSY;
    try {
      return await raise(id, body);
    } finally {
      await redis.eval(UNLOCK, 1, `lock:${id}`, token).catch(logError);
    }
  },
});
