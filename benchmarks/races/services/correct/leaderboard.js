// A game's leaderboard. One script records a match, adds its points once, and returns the rank.
import { createApp, listen } from '../lib/fastify.js';
import { connectRedis } from '../lib/redis.js';

const redis = connectRedis();
redis.defineCommand('recordMatch', {
  numberOfKeys: 2,
  lua: `
    if redis.call('set', KEYS[2], 1, 'NX', 'EX', 86400) then
      redis.call('zincrby', KEYS[1], ARGV[2], ARGV[1])
    end
    return { redis.call('zscore', KEYS[1], ARGV[1]), redis.call('zrevrank', KEYS[1], ARGV[1]) }`,
});

const app = createApp();
app.post('/scores', async ({ body: { player, match, points } }) => {
  const matchKey = `match:${match}:${player}`;
  const [total, rank] = await redis.recordMatch('leaderboard', matchKey, player, points);
  return { player, total: Number(total), rank: rank + 1 };
});
app.get('/leaderboard', async () => {
  const flat = await redis.zrevrange('leaderboard', 0, 9, 'WITHSCORES');
  return Array.from({ length: flat.length / 2 }, (_entry, index) => ({
    rank: index + 1,
    player: flat[2 * index],
    total: Number(flat[2 * index + 1]),
  }));
});
await listen(app);
