// A forum. After each post, a hook checks whether its author has earned a one-time reward.
import { randomUUID } from 'node:crypto';

import { createApp, listen } from '../lib/express.js';
import { IS_BUGGY, logError, repeat } from '../lib/process.js';
import { connectRedis, withLock } from '../lib/redis.js';

const REWARD = { name: 'regular', minPosts: 2, reputation: 10 };

const redis = connectRedis();

async function giveReward(uid) {
  if ((await redis.zscore(`user:${uid}:rewards`, REWARD.name)) !== null) return;
  if (Number(await redis.hget(`user:${uid}`, 'posts')) < REWARD.minPosts) return;
  await redis
    .multi()
    .hincrby(`user:${uid}`, 'reputation', REWARD.reputation)
    .zincrby(`user:${uid}:rewards`, 1, REWARD.name)
    .exec();
}

async function runHook(postId, uid) {
  if (IS_BUGGY) await giveReward(uid);
  else await withLock(redis, `lock:reward:${uid}`, () => giveReward(uid));
  await redis.hdel('hooks', postId);
}

// Repeats the hooks that an error or a crash interrupted.
repeat(5000, async () => {
  for (const [postId, uid] of Object.entries(await redis.hgetall('hooks')))
    await runHook(postId, uid);
});

const app = createApp();
app.post('/posts', async ({ body: { uid, content } }, response) => {
  const post = { id: randomUUID(), uid, content };
  await redis
    .multi()
    .rpush('posts', JSON.stringify(post))
    .hincrby(`user:${uid}`, 'posts', 1)
    .hset('hooks', post.id, uid)
    .exec();
  runHook(post.id, uid).catch(logError);
  response.status(201).json(post);
});
app.get('/users/:uid', async ({ params }, response) => {
  const [posts, reputation] = await redis.hmget(`user:${params.uid}`, 'posts', 'reputation');
  response.json({ posts: Number(posts), reputation: Number(reputation) });
});
listen(app);
