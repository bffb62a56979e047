// The settings of a sign-in page. Reads go through a cache, which an update clears.
import { randomUUID } from 'node:crypto';

import { createApp, listen } from '../lib/express.js';
import { createPool } from '../lib/postgres.js';
import { IS_BUGGY, logError } from '../lib/process.js';
import { connectRedis } from '../lib/redis.js';

const CACHE_TTL_S = 1800;
const WRITER_TTL_S = 60;
const FILL = `
  if (redis.call('get', KEYS[2]) or '') == ARGV[1] and redis.call('exists', KEYS[3]) == 0 then
    redis.call('set', KEYS[1], ARGV[2], 'EX', ARGV[3])
  end`;

const pool = createPool();
const redis = connectRedis();

async function readCached(query) {
  const [cached, generation] = await redis.mget('page', 'generation');
  if (cached !== null) return JSON.parse(cached);
  const value = await query();
  const json = JSON.stringify(value);
  const filled = IS_BUGGY
    ? redis.set('page', json, 'EX', CACHE_TTL_S)
    : redis.eval(FILL, 3, 'page', 'generation', 'writers', generation ?? '', json, CACHE_TTL_S);
  await filled.catch(logError);
  return value;
}

async function writeAndClear(update) {
  const value = await update();
  redis.del('page').catch(logError);
  return value;
}

/** Nothing is cached during the update. If its outcome is unknown, that lasts for a minute. */
async function clearAndWrite(update) {
  const writer = randomUUID();
  const begin = redis.multi().sadd('writers', writer).expire('writers', WRITER_TTL_S);
  for (const [error] of await begin.incr('generation').del('page').exec()) if (error) throw error;
  const value = await update();
  await redis.multi().incr('generation').srem('writers', writer).exec().catch(logError);
  return value;
}

const queryRow = async (text, values) => (await pool.query(text, values)).rows[0];

const app = createApp();
app.get('/sign-in-page', async (_request, response) => {
  response.json(await readCached(() => queryRow('select title, color from sign_in_page')));
});
app.patch('/sign-in-page', async ({ body: { title, color } }, response) => {
  const update = () =>
    queryRow(
      `update sign_in_page set title = coalesce($1, title), color = coalesce($2, color)
       returning title, color`,
      [title, color],
    );
  response.json(await (IS_BUGGY ? writeAndClear : clearAndWrite)(update));
});
listen(app);
