import assert from 'node:assert/strict';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'node-red-settings',
  createServers: () => ({}),
  async round({ send, id, number }) {
    const key = ['theme', 'language', 'grid'][number - 1];
    await send(`PUT /settings/user-${id}-${key}`, { value: ['dark', 'de', 'on'][number - 1] });
    await send('GET /settings');
  },
  proof: {
    faults: [{ kind: 'kill-at-write', target: 'api', nth: 2, at: '1s', for: '2s' }],
    async client({ send, wait }) {
      assert.ok(await send('PUT /settings/theme', { value: 'dark' }));
      await wait('1500ms');
      await send('PUT /settings/language', { value: 'de' });
      await wait('3s');
      assert.equal((await send('GET /settings')).theme, 'dark');
    },
  },
});
