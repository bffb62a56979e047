import { mongodb, rabbitmq, redis } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'search-index',
  createServers: () => ({
    db: mongodb(),
    broker: rabbitmq(),
    redis: redis({ persistence: 'always' }),
  }),
  workers: 2,
  async round({ send, id, number }) {
    await send(`PUT /listings/${id}`, { title: `Used bike for ${200 - 10 * number - id} euros` });
    await send(`GET /listings/${id}`);
    await send('GET /search?q=bike');
  },
});
