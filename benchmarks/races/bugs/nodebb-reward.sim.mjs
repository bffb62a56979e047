import assert from 'node:assert/strict';
import { redis } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'nodebb-reward',
  createServers: () => ({ redis: redis({ persistence: 'always' }) }),
  async round({ send, id, number }) {
    await send('POST /posts', { uid: id, content: `Reply ${number}` });
    await send(`GET /users/${id}`);
  },
  proof: {
    faults: [{ kind: 'slow-responses', target: 'redis', delay: '50ms', at: '0s', for: '1s' }],
    async client({ send, wait }) {
      await Promise.all(['One', 'Two'].map((content) => send('POST /posts', { uid: 1, content })));
      await wait('2s');
      assert.deepEqual(await send('GET /users/1'), { posts: 2, reputation: 10 });
    },
  },
});
