import { postgres, redis } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'expense-exports',
  createServers: () => ({
    db: postgres({
      schema: `
        create table expenses (id serial primary key, employee int, purpose text, cents int);
        create table exports (
          id serial primary key, employee int, status text default 'pending', csv text
        );`,
    }),
    redis: redis({ persistence: 'always' }),
  }),
  workers: 1,
  async round({ send, id, number }) {
    await send('POST /expenses', { employee: id, purpose: `Taxi ${number}`, cents: 900 * number });
    const created = await send('POST /exports', { employee: id });
    if (created !== null) await send(`GET /exports/${created.id}`);
  },
});
