// Listings with a search index that follows them. Each document is its own outbox, a relay publishes
// its changes, and consumers ignore versions that are older than the indexed one.
import amqp from 'amqplib';
import { MongoClient } from 'mongodb';

import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { logError, repeat } from '../lib/process.js';
import { connectRedis } from '../lib/redis.js';

const INDEX_IF_NEWER = `
  if tonumber(redis.call('hget', KEYS[1], ARGV[1]) or 0) >= tonumber(ARGV[2]) then return 0 end
  redis.call('hset', KEYS[1], ARGV[1], ARGV[2])
  return redis.call('hset', KEYS[2], ARGV[1], ARGV[3])`;

const client = await MongoClient.connect(MONGODB_URL, MONGODB_OPTIONS);
const listings = client.db().collection('listings');
const redis = connectRedis();

async function startIndexer() {
  const connection = await amqp.connect('amqp://broker?heartbeat=5', { timeout: 3000 });
  connection.on('error', logError).on('close', () => process.exit(1));
  const channel = await connection.createConfirmChannel();
  channel.on('error', logError).on('close', () => process.exit(1));
  await channel.assertQueue('listings', { durable: true });
  await channel.consume('listings', async (message) => {
    const { _id, version, title } = JSON.parse(message.content);
    try {
      await redis.eval(INDEX_IF_NEWER, 2, 'versions', 'titles', _id, version, title);
      channel.ack(message);
    } catch (error) {
      logError(error);
      setTimeout(() => channel.nack(message), 500);
    }
  });
  repeat(500, async () => {
    for (const listing of await listings.find({ isPublished: false }).toArray()) {
      channel.sendToQueue('listings', Buffer.from(JSON.stringify(listing)), { persistent: true });
      await channel.waitForConfirms();
      const { _id, version } = listing;
      await listings.updateOne({ _id, version }, { $set: { isPublished: true } });
    }
  });
}

function startApi() {
  const app = createApp();
  app.put('/listings/:id', async ({ params: { id }, body: { title } }, response) => {
    const update = { $set: { title, isPublished: false }, $inc: { version: 1 } };
    await listings.updateOne({ _id: id }, update, { upsert: true });
    response.json({ id, title });
  });
  app.get('/listings/:id', async ({ params: { id } }, response) => {
    const listing = await listings.findOne({ _id: id });
    if (listing) response.json({ id, title: listing.title });
    else response.status(404).json({ error: 'no such listing' });
  });
  app.get('/search', async ({ query }, response) => {
    const entries = Object.entries(await redis.hgetall('titles')).sort();
    const matches = entries.filter(([, title]) => title.includes(query.q));
    response.json(matches.map(([id, title]) => ({ id, title })));
  });
  listen(app);
}

if (process.env.ROLE === 'worker') await startIndexer();
else startApi();
