// A habit tracker. The first visit of a day costs the user health for missed tasks.
import { setTimeout as sleep } from 'node:timers/promises';
import mongoose from 'mongoose';

import { createApp, listen } from '../lib/express.js';
import { MONGODB_OPTIONS, MONGODB_URL } from '../lib/mongodb.js';
import { IS_BUGGY } from '../lib/process.js';

const DAY_MS = 86_400_000;
const LOCK_TTL_MS = 3000;
const DAMAGE = 5;

const fields = { _id: String, health: Number, gold: Number, lastDay: Number, lockedAt: Number };
const User = mongoose.model('User', new mongoose.Schema(fields));
await mongoose.connect(MONGODB_URL, MONGODB_OPTIONS);

/** Returns false if another request holds the user's lock. */
async function startDay(_id) {
  const now = Date.now();
  const today = Math.floor(now / DAY_MS);
  let user = await User.findById(_id);
  if (user.lastDay >= today) return true;

  const isFree = { _id, lockedAt: { $lt: now - LOCK_TTL_MS } };
  if ((await User.updateOne(isFree, { lockedAt: now })).matchedCount === 0) return false;
  if (!IS_BUGGY) user = await User.findById(_id);

  const damage = user.lastDay < today ? DAMAGE : 0;
  const update = { $inc: { health: -damage }, $set: { lastDay: today, lockedAt: 0 } };
  return (await User.updateOne({ _id, lockedAt: now }, update)).matchedCount === 1;
}

const app = createApp();
app.post('/cron', async ({ headers }, response) => {
  for (let attempt = 1; !(await startDay(headers['x-api-user'])); attempt += 1) {
    if (attempt === 15) throw new Error('the user is locked');
    await sleep(300);
  }
  response.json({});
});
app.post('/habits/score', async ({ headers }, response) => {
  const options = { returnDocument: 'after' };
  const user = await User.findByIdAndUpdate(headers['x-api-user'], { $inc: { gold: 1 } }, options);
  response.json({ gold: user.gold });
});
app.get('/user', async ({ headers }, response) => {
  const { health, gold } = await User.findById(headers['x-api-user']);
  response.json({ health, gold });
});
listen(app);
