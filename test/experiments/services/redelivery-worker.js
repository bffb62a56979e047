// Awards loyalty points. The bug: a message that is delivered again awards them again.
import { setTimeout as sleep } from 'node:timers/promises';

import { connectMongodb, connectRabbitmq } from './lib/connections.js';
import { IS_BUGGY, logError } from './lib/serve.js';

const members = (await connectMongodb()).collection('members');
const channel = await connectRabbitmq('purchases');

function awardPoints({ id, memberId, totalCents }) {
  const $inc = { points: Math.floor(totalCents / 100) };
  if (IS_BUGGY) return members.updateOne({ _id: memberId }, { $inc });
  const isNew = { _id: memberId, purchaseIds: { $ne: id } };
  return members.updateOne(isNew, { $inc, $push: { purchaseIds: id } });
}

await channel.prefetch(1);
await channel.consume('purchases', async (message) => {
  try {
    await awardPoints(JSON.parse(message.content));
    channel.ack(message);
  } catch (error) {
    logError(error);
    await sleep(500);
    channel.nack(message);
  }
});
