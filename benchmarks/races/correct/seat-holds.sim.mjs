import { postgres } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'seat-holds',
  createServers: () => ({
    db: postgres({
      schema: `create table holds (
        seat text primary key, owner text, expires_at timestamptz, is_confirmed bool
      );`,
    }),
  }),
  replicas: 2,
  async round({ send, id, number }) {
    const owner = `user-${id}`;
    const hold = await send(`PUT /seats/${10 * id + number}/hold`, { owner });
    await send('GET /seats');
    // The first choice is abandoned.
    if (hold !== null && number > 1) await send(`POST /seats/${hold.seat}/confirm`, { owner });
  },
});
