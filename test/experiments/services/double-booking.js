// Desk bookings. The bug needs two users, because a user may book their own desk again.
import { randomBytes } from 'node:crypto';

import { connectRedis } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const redis = connectRedis();

/** Books the desk if it is free, and returns the user who holds it. */
async function book(key, desk, user) {
  if (IS_BUGGY) {
    const holder = await redis.hget(key, desk);
    if (holder === null) await redis.hset(key, desk, user);
    return holder ?? user;
  }
  return (await redis.hsetnx(key, desk, user)) === 1 ? user : redis.hget(key, desk);
}

serve({
  async 'POST /login'({ body }) {
    const token = randomBytes(24).toString('base64url');
    await redis.set(`session:${token}`, body.user, 'EX', 86_400);
    return [200, { token }];
  },
  async 'PUT /days/:day/desks/:desk'({ params: { day, desk }, headers }) {
    const user = await redis.get(`session:${headers.authorization?.replace('Bearer ', '')}`);
    if (user === null) return [401, { error: 'log in first' }];
    const holder = await book(`bookings:${day}`, desk, user);
    return holder === user ? [200, { day, desk, user }] : [409, { error: 'the desk is taken' }];
  },
  async 'GET /days/:day/desks'({ params }) {
    const bookings = Object.entries(await redis.hgetall(`bookings:${params.day}`));
    return [200, bookings.sort().map(([desk, user]) => ({ desk, user }))];
  },
});
