import express from 'express';
import Redis from 'ioredis';

const redis = new Redis('redis://cache').on('error', () => {});
const app = express().use(express.json());

// Every attempt counts against the rate limit.
app.post('/comments', async (req, res) => {
  if ((await redis.incr('attempts')) > 100) return res.sendStatus(429);
  await redis.sadd('comments', req.body.text);
  res.sendStatus(201);
});
// The analytics event is not awaited, and may be lost.
app.post('/projects', async (req, res) => {
  await redis.sadd('projects', req.body.text);
  fetch('http://provider/events', { method: 'POST', body: 'created' }).catch(() => {});
  res.sendStatus(201);
});
// An order that is not confirmed expires after 15 minutes.
app.post('/orders', async (req, res) => {
  await redis.set('order', 'pending', 'EX', 900);
  await redis.set('order', 'confirmed');
  res.sendStatus(201);
});
app.get('/state', async (req, res) =>
  res.json({
    remaining: 100 - (await redis.get('attempts')),
    comments: await redis.smembers('comments'),
    projects: await redis.smembers('projects'),
    order: await redis.get('order'),
  }),
);
app.listen(3000);
