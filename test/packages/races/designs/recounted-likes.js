// The stored count of likes can go wrong. Only the fixed variant recounts it every ten minutes.
import { app, IS_BUGGY, redis } from './support.js';

app.post('/likes', async (req, res) => {
  await redis.sadd('likes', req.body.user);
  await redis.set('count', Number(await redis.get('count')) + 1);
  res.sendStatus(201);
});
app.get('/likes', async (req, res) =>
  res.json({ count: Number(await redis.get('count')), users: await redis.smembers('likes') }),
);
if (!IS_BUGGY) setInterval(async () => redis.set('count', await redis.scard('likes')), 600_000);
