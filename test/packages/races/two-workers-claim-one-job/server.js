import express from 'express';
import Redis from 'ioredis';

const redis = new Redis('redis://cache').on('error', () => {});
const app = express().use(express.json());
app.post('/reports', async (req, res) =>
  res.status(202).json(await redis.sadd('pending', req.body.email)),
);
app.get('/pending', async (req, res) => res.json(await redis.smembers('pending')));
app.listen(3000);
