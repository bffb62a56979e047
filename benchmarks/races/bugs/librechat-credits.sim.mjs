import assert from 'node:assert/strict';
import { http, mongodb } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'librechat-credits',
  createServers: () => ({
    db: mongodb(),
    model: http(
      { 'POST /v1/completions': { status: 200, body: { text: 'Certainly.' } } },
      { latencyMs: [100, 300] },
    ),
  }),
  async setup({ mongodb }) {
    const createBalance = (_id) => ({ _id, credits: 250, holds: [], version: 0 });
    await mongodb('db', 'app', {
      insert: 'balances',
      documents: ['user-1', 'user-2'].map(createBalance),
    });
  },
  async round({ send, id, number }) {
    const headers = { 'x-user': `user-${id}` };
    await send('POST /chat', { text: `Question ${id}-${number}` }, headers);
    await send('GET /balance', undefined, headers);
  },
  proof: {
    async client({ send }) {
      const headers = { 'x-user': 'user-1' };
      const ask = (text) => send('POST /chat', { text }, headers);
      const replies = [await ask('One'), ...(await Promise.all(['Two', 'Three'].map(ask)))];
      assert.equal(replies.filter(Boolean).length, 2);
      assert.deepEqual(await send('GET /balance', undefined, headers), { credits: 50 });
    },
  },
});
