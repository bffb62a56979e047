// A request that finds the lock taken gets 503. The bug: nothing says that this is on purpose.
import { app, IS_BUGGY, redis } from './support.js';

app.post('/builds', async (req, res) => {
  if ((await redis.set('lock', 1, 'EX', 10, 'NX')) === null)
    return res.set(IS_BUGGY ? {} : { 'retry-after': 1 }).sendStatus(503);
  await redis.incr('builds');
  await redis.del('lock');
  res.sendStatus(201);
});
app.get('/builds', async (req, res) => res.json({ count: Number(await redis.get('builds')) }));
