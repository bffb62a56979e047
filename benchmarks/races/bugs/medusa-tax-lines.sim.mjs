import assert from 'node:assert/strict';
import { http, postgres } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'medusa-tax-lines',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: `
        create table carts (id serial primary key, subtotal int);
        create table tax_lines (id serial primary key, cart_id int unique references carts, amount int);
        create table orders (id serial primary key, cart_id int unique references carts);`,
    }),
    payments: http(
      { 'GET /intents/:id': { status: 200, body: { status: 'authorized' } } },
      { latencyMs: [100, 300] },
    ),
  }),
  async round({ send, id, number }) {
    const cart = await send('POST /carts', { subtotal: 1000 * id + 100 * number });
    if (cart === null) return;
    await send(`POST /carts/${cart.id}/complete`);
    await send('POST /hooks/payment', { cartId: cart.id });
    await send(`GET /carts/${cart.id}/order`);
  },
  duration: '10s',
  proof: {
    async client({ send }) {
      const { id } = await send('POST /carts', { subtotal: 1000 });
      await Promise.all([
        send(`POST /carts/${id}/complete`),
        send('POST /hooks/payment', { cartId: id }),
      ]);
      assert.deepEqual(await send(`GET /carts/${id}/order`), {
        subtotal: 1000,
        tax: 200,
        total: 1200,
      });
    },
  },
});
