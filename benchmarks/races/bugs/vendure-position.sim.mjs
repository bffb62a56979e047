import assert from 'node:assert/strict';
import { postgres } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'vendure-position',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: `
        create table products (id serial primary key, name text);
        create table collections (
          id serial primary key, name text, filter text, position int, products jsonb
        );
        create table jobs (id serial primary key, collection_id int);
        insert into products (name) values ('red lamp'), ('red chair'), ('blue chair');
        insert into collections (name, filter, position, products)
          values ('Sale', 'sofa', 1, '[]'), ('New', 'sofa', 2, '[]');`,
    }),
  }),
  workers: 1,
  async round({ send, id, number }) {
    await send(`PATCH /collections/${id}`, { filter: ['red', 'chair', 'lamp'][number - 1] });
    await send(`POST /collections/${id}/move`, { position: 10 * number + id });
    await send('GET /collections');
  },
  proof: {
    faults: [
      {
        kind: 'slow-responses',
        delay: '1s',
        for: '1s',
        when: { request: 'select * from "products" *', from: 'worker' },
      },
    ],
    async client({ send, wait }) {
      await send('PATCH /collections/1', { filter: 'lamp' });
      await wait('500ms');
      await send('POST /collections/1/move', { position: 3 });
      await wait('3s');
      const { position, products } = (await send('GET /collections')).find(({ id }) => id === 1);
      assert.deepEqual({ position, products }, { position: 3, products: ['red lamp'] });
    },
  },
});
