// Shipments. Sessions live in memory, so users log in again after a restart. The POST to the
// carrier only asks for a price.
import { randomBytes } from 'node:crypto';

import { callApi, connectMongodb } from '../services/lib/connections.js';
import { serve } from '../services/lib/serve.js';

const shipments = (await connectMongodb()).collection('shipments');
const sessions = new Map();

function requireSession(handle) {
  return (request) => {
    const session = sessions.get(request.headers.authorization?.replace('Bearer ', ''));
    if (session === undefined) return [401, { error: 'log in first' }];
    session.lastSeenAt = Date.now();
    return handle(session.user, request);
  };
}

serve({
  'POST /login'({ body }) {
    const token = randomBytes(24).toString('base64url');
    sessions.set(token, { user: body.user, lastSeenAt: Date.now() });
    return [200, { token }];
  },
  'POST /shipments': requireSession(async (user, { body: { zip, grams } }) => {
    const { priceCents } = await callApi('http://carrier/v2/rates', { zip, grams });
    const shipment = { user, zip, grams, priceCents, createdAt: new Date() };
    await shipments.insertOne(shipment);
    return [201, shipment];
  }),
  'GET /shipments': requireSession(async (user) => [200, await shipments.find({ user }).toArray()]),
});
