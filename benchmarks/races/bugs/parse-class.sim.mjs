import assert from 'node:assert/strict';
import { postgres } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'parse-class',
  createServers: () => ({
    db: postgres({
      server: true,
      schema: 'create table classes (name text primary key, fields text[]);',
    }),
  }),
  async round({ send, id, number }) {
    const name = `Note_${id}_${number}`;
    await send(`POST /schemas/${name}`, { fields: ['title', 'text'] });
    await send('GET /schemas');
    await send(`POST /classes/${name}`, { title: 'Hello', text: `From user ${id}` });
    await send(`GET /classes/${name}`);
  },
  proof: {
    faults: [
      {
        kind: 'kill',
        target: 'api',
        inFlight: 'lost',
        for: '200ms',
        when: { request: 'insert into classes *', from: 'api', on: 'sent' },
      },
    ],
    async client({ send, wait }) {
      await send('POST /schemas/Note', { fields: ['title'] });
      await wait('2s');
      assert.ok(await send('POST /schemas/Note', { fields: ['title', 'text'] }));
      assert.equal(
        (await send('POST /classes/Note', { title: 'Hello', text: 'World' }))?.text,
        'World',
      );
    },
  },
});
