import express from 'express';
import Redis from 'ioredis';

const redis = new Redis('redis://cache').on('error', () => {});
const app = express().use(express.json());
app.post('/photos', async (req, res) => {
  const id = await redis.incr('photos');
  await redis.hset(`photo:${id}`, { caption: '' });
  await redis.lpush('jobs', id);
  res.status(201).json({ id });
});
app.put('/photos/:id', async (req, res) =>
  res.json(await redis.hset(`photo:${req.params.id}`, { caption: req.body.caption })),
);
app.get('/photos/:id', async (req, res) => res.json(await redis.hgetall(`photo:${req.params.id}`)));
app.listen(3000);
