import { postgres } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'wallet-transfers',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: `
        create table wallets (id int primary key, balance int check (balance >= 0));
        create table transfers (
          id serial primary key, reference text, sender int, recipient int, amount int,
          unique (sender, reference)
        );
        insert into wallets values (1, 100), (2, 100);`,
    }),
  }),
  replicas: 2,
  async round({ send, id, number }) {
    await send('POST /transfers', {
      reference: `dinner-${number}`,
      sender: id,
      recipient: 3 - id,
      amount: 20 * number + id,
    });
    await send(`GET /wallets/${id}`);
    await send(`GET /wallets/${id}/transfers`);
  },
});
