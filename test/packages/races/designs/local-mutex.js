// The bug: the lock around a read and a write is in the memory of each of two replicas.
import { app, IS_BUGGY, redis } from './support.js';

let queue = Promise.resolve();
const count = async () => redis.set('views', Number(await redis.get('views')) + 1);

app.post('/views', async (req, res) => {
  await (IS_BUGGY ? (queue = queue.then(count)) : redis.incr('views'));
  res.sendStatus(201);
});
app.get('/views', async (req, res) => res.json({ count: Number(await redis.get('views')) }));
