import assert from 'node:assert/strict';
import { postgres, redis } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'immich-file-move',
  createServers: () => ({
    db: postgres({
      schema: `
        create table assets (id serial primary key, name text, path text);
        create table moves (id int primary key references assets, path text unique);`,
    }),
    redis: redis({ persistence: 'always' }),
  }),
  async round({ send, id, number }) {
    const asset = await send('POST /assets', {
      name: `photo-${id}-${number}.jpg`,
      content: `pixels ${id}-${number}`,
    });
    if (asset !== null) await send(`GET /assets/${asset.id}/original`);
  },
  proof: {
    faults: [
      {
        kind: 'kill',
        target: 'api',
        inFlight: 'lost',
        for: '200ms',
        when: { request: 'update "assets" *', from: 'api', on: 'sent' },
      },
    ],
    async client({ send, wait }) {
      const { id } = await send('POST /assets', { name: 'cat.jpg', content: 'pixels' });
      await wait('6s');
      assert.deepEqual(await send(`GET /assets/${id}/original`), { content: 'pixels' });
    },
  },
});
