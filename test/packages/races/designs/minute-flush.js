// A timer moves the views into a total once a minute. The bug: it deletes those that came meanwhile.
import { app, IS_BUGGY, redis } from './support.js';

const timerRedis = redis.duplicate();
app.post('/views', async (req, res) =>
  res.status(202).json({ isCounted: (await redis.incr('views')) > 0 }),
);
app.get('/views', async (req, res) => {
  const [recent, total] = await redis.mget('views', 'total');
  res.json({ count: Number(recent) + Number(total) });
});
setInterval(async () => {
  const views = Number(await timerRedis.get('views'));
  if (views === 0) return;
  const batch = timerRedis.multi().incrby('total', views);
  await (IS_BUGGY ? batch.del('views') : batch.decrby('views', views)).exec();
}, 60_000);
