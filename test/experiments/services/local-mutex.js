// Gift cards. The bug: the mutex orders the payments of one process, but not those of two replicas.
import { randomUUID } from 'node:crypto';

import { connectMongodb } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const cards = (await connectMongodb()).collection('cards');
let queue = Promise.resolve();

function runExclusive(work) {
  const result = queue.then(work);
  queue = result.catch(() => {});
  return result;
}

async function payWithMutex(id, amount) {
  const card = await cards.findOne({ _id: id });
  if (card === null || card.balance < amount) return null;
  const balance = card.balance - amount;
  await cards.updateOne({ _id: id }, { $set: { balance, usedAt: new Date() } });
  return { balance };
}

function pay(id, amount) {
  if (IS_BUGGY) return runExclusive(() => payWithMutex(id, amount));
  return cards.findOneAndUpdate(
    { _id: id, balance: { $gte: amount } },
    { $inc: { balance: -amount }, $set: { usedAt: new Date() } },
    { returnDocument: 'after' },
  );
}

serve({
  async 'POST /cards'({ body }) {
    const { insertedId } = await cards.insertOne({ _id: randomUUID(), balance: body.balance });
    return [201, { id: insertedId }];
  },
  async 'GET /cards/:id'({ params }) {
    const card = await cards.findOne({ _id: params.id });
    return card ? [200, card] : [404, { error: 'no such card' }];
  },
  async 'POST /cards/:id/payments'({ params, body }) {
    const card = await pay(params.id, body.amount);
    return card ? [201, { balance: card.balance }] : [402, { error: 'insufficient balance' }];
  },
});
