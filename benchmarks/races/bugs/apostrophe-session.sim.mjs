import assert from 'node:assert/strict';
import { mongodb } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'apostrophe-session',
  createServers: () => ({ db: mongodb() }),
  async setup({ mongodb }) {
    await mongodb('db', 'app', {
      insert: 'pages',
      documents: [{ title: 'About' }, { title: 'Home' }],
    });
  },
  async round({ send, id, number }) {
    const headers = { 'x-session': `session-${id}` };
    const type = ['link', 'teaser', 'gallery'][number - 1];
    const editor = await send(`POST /widgets/${type}/editor`, {}, headers);
    if (editor !== null) await send(`GET /fields/${editor.field}/choices`, undefined, headers);
  },
  proof: {
    faults: [{ kind: 'slow-responses', target: 'db', delay: '100ms', at: '0s', for: '3s' }],
    async client({ send }) {
      const headers = { 'x-session': 'session-1' };
      const open = (type) => send(`POST /widgets/${type}/editor`, {}, headers);
      const list = (field) => send(`GET /fields/${field}/choices`, undefined, headers);
      // Opens a second connection, so that neither editor need wait for one.
      await Promise.all(['link-page', 'teaser-page'].map(list));
      for (const { field } of await Promise.all(['link', 'teaser'].map(open)))
        assert.deepEqual(await list(field), ['About', 'Home']);
    },
  },
});
