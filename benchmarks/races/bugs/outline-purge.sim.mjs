import assert from 'node:assert/strict';
import { postgres } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'outline-purge',
  createServers: () => ({
    db: postgres({
      schema: 'create table documents (id serial primary key, title text, deleted_at timestamptz);',
    }),
  }),
  async round({ send, id, number }) {
    const document = await send('POST /documents', { title: `Notes ${id}-${number}` });
    if (document === null) return;
    await send(`DELETE /documents/${document.id}`);
    await send('GET /documents');
    await send(`POST /documents/${document.id}/restore`);
    await send('GET /documents');
  },
  duration: '10s',
  proof: {
    faults: [{ kind: 'slow-responses', target: 'db', delay: '200ms', at: '0s', for: '7s' }],
    async client({ send, wait }) {
      const waitForTick = () => wait(1050 - (Date.now() % 1000));
      const { id } = await send('POST /documents', { title: 'Notes' });
      // Opens a second connection, so that the restore need not wait for one.
      await Promise.all([send('GET /documents'), send('GET /documents')]);
      await waitForTick();
      await send(`DELETE /documents/${id}`);
      await waitForTick();
      assert.ok(await send(`POST /documents/${id}/restore`));
      await wait('1s');
      assert.equal((await send('GET /documents')).length, 1);
    },
  },
});
