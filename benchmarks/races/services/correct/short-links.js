// Short links. A unique key decides who gets a name. A link never changes, so each replica keeps
// those that it has found in memory. Redis counts the visits.
import { createApp, listen } from '../lib/fastify.js';
import { db } from '../lib/knex.js';
import { connectRedis } from '../lib/redis.js';

const MAX_CACHED_LINKS = 1000;

const redis = connectRedis();
const cache = new Map();

async function findLink(name) {
  if (cache.has(name)) return cache.get(name);
  const link = await db('links').where({ name }).first();
  if (!link) throw Object.assign(new Error('no such link'), { statusCode: 404 });
  if (cache.size >= MAX_CACHED_LINKS) cache.delete(cache.keys().next().value);
  cache.set(name, link);
  return link;
}

const app = createApp();
app.post('/links', async ({ body: { name, url } }, reply) => {
  const [link] = await db('links').insert({ name, url }, '*').onConflict('name').ignore();
  if (link) return reply.code(201).send(link);
  return reply.code(409).send({ error: 'the name is taken' });
});
app.post('/links/:name/visits', async ({ params: { name } }) => {
  const { url } = await findLink(name);
  await redis.incr(`visits:${name}`);
  return { url };
});
app.get('/links/:name', async ({ params: { name } }) => {
  const link = await findLink(name);
  return { ...link, visits: Number(await redis.get(`visits:${name}`)) };
});
await listen(app);
