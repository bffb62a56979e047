import { http, mongodb } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'webhook-deliveries',
  createServers: () => ({ db: mongodb(), subscriber: http({ 'POST /hooks': { status: 204 } }) }),
  workers: 2,
  async round({ send, id, number }) {
    const event = await send('POST /events', { type: `order-${id}-${number}.paid` });
    if (event !== null) await send(`GET /events/${event.id}`);
  },
});
