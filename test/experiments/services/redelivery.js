// Accepts purchases, for which `redelivery-worker.js` awards loyalty points.
import { randomUUID } from 'node:crypto';
import { promisify } from 'node:util';

import { connectMongodb, connectRabbitmq } from './lib/connections.js';
import { serve } from './lib/serve.js';

const members = (await connectMongodb()).collection('members');
const channel = await connectRabbitmq('purchases');
const publish = promisify(channel.sendToQueue).bind(channel);

serve({
  async 'POST /members'({ body }) {
    const member = { _id: randomUUID(), name: body.name, points: 0, purchaseIds: [] };
    await members.insertOne(member);
    return [201, { id: member._id }];
  },
  async 'GET /members/:id'({ params }) {
    const member = await members.findOne({ _id: params.id }, { projection: { purchaseIds: 0 } });
    return member ? [200, member] : [404, { error: 'no such member' }];
  },
  async 'POST /purchases'({ body: { memberId, totalCents } }) {
    const purchase = { id: randomUUID(), memberId, totalCents, madeAt: new Date() };
    await publish('purchases', Buffer.from(JSON.stringify(purchase)), { persistent: true });
    return [202, { id: purchase.id }];
  },
});
