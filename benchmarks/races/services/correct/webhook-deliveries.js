// Events that workers deliver to a subscriber. A claim is a lease, and attempts back off.
import { randomUUID } from 'node:crypto';
import { MongoClient } from 'mongodb';

import { callApi } from '../lib/call-api.js';
import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { logError, repeat } from '../lib/process.js';

const LEASE_MS = 5000;
const MAX_BACKOFF_MS = 4000;

const events = (await MongoClient.connect(MONGODB_URL, MONGODB_OPTIONS)).db().collection('events');

function claim() {
  return events.findOneAndUpdate(
    { status: 'pending', dueAt: { $lte: Date.now() } },
    { $set: { dueAt: Date.now() + LEASE_MS }, $inc: { attempts: 1 } },
    { sort: { dueAt: 1 }, returnDocument: 'after' },
  );
}

async function deliver({ _id, type, attempts }) {
  try {
    await callApi('http://subscriber/hooks', { id: _id, type }, _id);
    await events.updateOne({ _id }, { $set: { status: 'delivered' } });
  } catch (error) {
    logError(error);
    const dueAt = Date.now() + Math.min(250 * 2 ** attempts, MAX_BACKOFF_MS);
    await events.updateOne({ _id, attempts }, { $set: { dueAt } });
  }
}

function startApi() {
  const present = ({ _id, type, status, attempts }) => ({ id: _id, type, status, attempts });
  const app = createApp();
  app.post('/events', async ({ body: { type } }, response) => {
    const event = { _id: randomUUID(), type, status: 'pending', attempts: 0, dueAt: 0 };
    await events.insertOne(event);
    response.status(202).json(present(event));
  });
  app.get('/events/:id', async ({ params }, response) => {
    const event = await events.findOne({ _id: params.id });
    if (event) response.json(present(event));
    else response.status(404).json({ error: 'no such event' });
  });
  listen(app);
}

if (process.env.ROLE === 'worker')
  repeat(400, async () => {
    for (let event; (event = await claim());) await deliver(event);
  });
else startApi();
