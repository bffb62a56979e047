// A BullMQ worker runs several jobs at once. The bug: two of them read the same score.
import { Queue, Worker } from 'bullmq';

import { app, IS_BUGGY, redis } from './support.js';

const connection = { host: 'cache' };
const queue = new Queue('scores', { connection });
async function addPoints({ data }) {
  if (!IS_BUGGY) return redis.incrby('score', data.points);
  const score = Number(await redis.get('score'));
  return redis.set('score', score + data.points);
}
new Worker('scores', addPoints, { connection, concurrency: 5 });

app.post('/points', async (req, res) => {
  await queue.add('points', req.body);
  res.sendStatus(202);
});
app.get('/score', async (req, res) => res.json({ score: Number(await redis.get('score')) }));
