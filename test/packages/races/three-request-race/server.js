import express from 'express';
import Redis from 'ioredis';

const redis = new Redis('redis://cache').on('error', () => {});
const app = express().use(express.json());
const queues = new Map();
function withLock(key, work) {
  const turn = (queues.get(key) ?? Promise.resolve()).then(work);
  queues.set(key, turn);
  // Bug: forgets the queue while a second request is in it, so that a third does not wait.
  return turn.finally(() => queues.delete(key));
}
app.post('/renewals', (req, res) =>
  withLock('days', async () => {
    await redis.set('days', Number(await redis.get('days')) + 30);
    res.sendStatus(200);
  }),
);
app.get('/days', async (req, res) => res.json({ days: Number(await redis.get('days')) }));
app.listen(3000);
