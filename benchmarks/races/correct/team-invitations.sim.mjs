import { postgres, smtp } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'team-invitations',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: `create table invitations (
        id uuid primary key default gen_random_uuid(), email text unique, is_sent bool default false
      );`,
    }),
    mail: smtp(),
  }),
  async round({ send, id, number }) {
    await send('POST /invitations', { email: `colleague-${id}-${number}@example.com` });
    await send('GET /invitations');
  },
});
