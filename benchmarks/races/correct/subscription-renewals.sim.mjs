import { postgres } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'subscription-renewals',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: `
        create table subscriptions (
          id serial primary key, customer text, price_cents int, is_active bool default true,
          period int default 1, renews_at timestamptz default now()
        );
        create table invoices (
          subscription_id int, period int, customer text, price_cents int,
          primary key (subscription_id, period)
        );`,
    }),
  }),
  replicas: 2,
  async round({ send, id, number }) {
    const customer = `customer-${id}`;
    const subscription = await send('POST /subscriptions', { customer, price_cents: 900 * number });
    await send(`GET /customers/${customer}/invoices`);
    if (subscription !== null && number > 1)
      await send(`POST /subscriptions/${subscription.id}/cancel`);
  },
});
