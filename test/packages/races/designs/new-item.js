// Only the read of the new upload, whose id is random, shows whether its job has run.
// The bug: the job is enqueued before the upload is stored.
import { app, IS_BUGGY, redis } from './support.js';

const [producer, consumer] = [redis.duplicate(), redis.duplicate()];
app.post('/uploads', async (req, res) => {
  const id = crypto.randomUUID();
  if (IS_BUGGY) await producer.lpush('jobs', id);
  await producer.hset(`upload:${id}`, 'name', req.body.name);
  if (!IS_BUGGY) await producer.lpush('jobs', id);
  res.status(202).json({ id });
});
app.get('/uploads/:id', async (req, res) =>
  res.json(await redis.hgetall(`upload:${req.params.id}`)),
);

for (;;) {
  const [, id] = await consumer.brpop('jobs', 0);
  const name = await redis.hget(`upload:${id}`, 'name');
  if (name !== null) await redis.hset(`upload:${id}`, 'slug', name.toLowerCase());
}
