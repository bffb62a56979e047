import express from 'express';
import Redis from 'ioredis';

const redis = new Redis('redis://cache').on('error', () => {});
const app = express().use(express.json());
app.post('/sign-up', async ({ body }, res) => {
  if (!(await redis.sadd('users', body.email))) return res.sendStatus(409);
  // Bug: after a crash here, the user can neither sign in nor sign up again.
  await redis.hset('passwords', body.email, body.password);
  res.sendStatus(201);
});
app.post('/sign-in', async ({ body }, res) =>
  res.sendStatus((await redis.hget('passwords', body.email)) === body.password ? 200 : 401),
);
app.listen(3000);
