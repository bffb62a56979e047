// Wallets in Redis. The bug: a deposit overwrites the balance that another deposit has just written.
import { connectRedis } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const redis = connectRedis();

async function deposit(key, amount) {
  const updatedAt = Date.now();
  if (IS_BUGGY) {
    const balance = Number(await redis.hget(key, 'balance')) + amount;
    await redis.hset(key, { balance, updatedAt });
    return balance;
  }
  const transaction = redis.multi().hincrby(key, 'balance', amount).hset(key, { updatedAt });
  const [[, balance]] = await transaction.exec();
  return balance;
}

serve({
  async 'POST /wallets'({ body }) {
    const id = await redis.incr('wallets:last-id');
    await redis.hset(`wallet:${id}`, { owner: body.owner, balance: 0, updatedAt: Date.now() });
    return [201, { id }];
  },
  async 'GET /wallets/:id'({ params }) {
    const { owner, balance, updatedAt } = await redis.hgetall(`wallet:${params.id}`);
    if (owner === undefined) return [404, { error: 'no such wallet' }];
    return [200, { owner, balance: Number(balance), updatedAt: new Date(Number(updatedAt)) }];
  },
  async 'POST /wallets/:id/deposits'({ params, body }) {
    const key = `wallet:${params.id}`;
    if (!(await redis.exists(key))) return [404, { error: 'no such wallet' }];
    return [201, { balance: await deposit(key, body.amount) }];
  },
});
