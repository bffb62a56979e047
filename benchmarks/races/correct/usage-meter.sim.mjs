import { postgres } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'usage-meter',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: `
        create table events (id serial primary key, account text, units int);
        create table totals (account text primary key, units bigint);`,
    }),
  }),
  replicas: 2,
  async round({ send, id, number }) {
    await send('POST /accounts/acme/usage', { units: 10 * number + id });
    await send('GET /accounts/acme/usage');
  },
});
