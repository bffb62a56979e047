// A chat with a language model. Each reply costs credits, which are deducted once it has arrived.
import { randomUUID } from 'node:crypto';
import mongoose from 'mongoose';

import { callApi } from '../lib/call-api.js';
import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { IS_BUGGY, logError } from '../lib/process.js';

const COST = 100;
const HOLD_TTL_MS = 5000;

const fields = { _id: String, credits: Number, holds: [Object], version: Number };
const Balance = mongoose.model('Balance', new mongoose.Schema(fields));
await mongoose.connect(MONGODB_URL, MONGODB_OPTIONS);

async function checkAndSpend(_id, work) {
  if ((await Balance.findById(_id)).credits < COST) return null;
  const result = await work();
  const spent = await Balance.updateOne(
    { _id, credits: { $gte: COST } },
    { $inc: { credits: -COST } },
  );
  if (spent.matchedCount === 0) await Balance.updateOne({ _id }, { credits: 0 });
  return result;
}

/** Returns false if the credits that no other request holds are too few. */
async function reserve(_id, key) {
  for (;;) {
    const { credits, holds, version } = await Balance.findById(_id).lean();
    const active = holds.filter(({ expiresAt }) => expiresAt > Date.now());
    if (credits - COST * active.length < COST) return false;
    active.push({ key, expiresAt: Date.now() + HOLD_TTL_MS });
    const update = { $set: { holds: active }, $inc: { version: 1 } };
    if ((await Balance.updateOne({ _id, version }, update)).matchedCount === 1) return true;
  }
}

async function reserveAndSpend(_id, work) {
  const key = randomUUID();
  const settle = (cost) =>
    Balance.updateOne(
      { _id, 'holds.key': key },
      { $pull: { holds: { key } }, $inc: { credits: -cost, version: 1 } },
    );
  try {
    if (!(await reserve(_id, key))) return null;
    const result = await work();
    if ((await settle(COST)).matchedCount === 0) throw new Error('the hold has expired');
    return result;
  } catch (error) {
    await settle(0).catch(logError);
    throw error;
  }
}

const app = createApp();
app.post('/chat', async ({ headers, body: { text } }, response) => {
  const complete = () => callApi('http://model/v1/completions', { prompt: text }, randomUUID());
  const reply = await (IS_BUGGY ? checkAndSpend : reserveAndSpend)(headers['x-user'], complete);
  if (reply) response.json({ text: reply.text });
  else response.status(402).json({ error: 'too few credits' });
});
app.get('/balance', async ({ headers }, response) => {
  response.json({ credits: (await Balance.findById(headers['x-user'])).credits });
});
listen(app);
