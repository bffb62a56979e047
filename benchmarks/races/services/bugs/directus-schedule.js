// A content API with a scheduled flow that writes a report every two seconds.
import cron from 'node-cron';

import { createApp, listen } from '../lib/express.js';
import { db } from '../lib/knex.js';
import { IS_BUGGY, logError } from '../lib/process.js';
import { connectRedis } from '../lib/redis.js';

const ADVANCE_CLOCK = `
  if tonumber(redis.call('get', KEYS[1]) or 0) >= tonumber(ARGV[1]) then return 0 end
  redis.call('set', KEYS[1], ARGV[1])
  return 1`;

const redis = connectRedis();

async function writeReport(scheduledAt) {
  const [{ count }] = await db('articles').count();
  await db('reports').insert({ scheduled_at: scheduledAt, articles: count });
}

/** Only the replica that advances the common clock runs the tick. */
async function writeReportOnce(scheduledAt) {
  const isFirst = await redis.eval(ADVANCE_CLOCK, 1, 'clock:report', scheduledAt.getTime());
  if (isFirst) await writeReport(scheduledAt);
}

const runFlow = IS_BUGGY ? writeReport : writeReportOnce;
cron.schedule('*/2 * * * * *', ({ date }) => {
  const scheduledAt = new Date(date.getTime() - date.getMilliseconds());
  return runFlow(scheduledAt).catch(logError);
});

const app = createApp();
app.post('/items/articles', async ({ body }, response) => {
  const [article] = await db('articles').insert({ title: body.title }).returning('*');
  response.status(201).json(article);
});
app.get('/items/articles', async (_request, response) => {
  response.json(await db('articles').orderBy('id'));
});
app.get('/items/reports', async (_request, response) => {
  response.json(await db('reports').orderBy('id'));
});
listen(app);
