import assert from 'node:assert/strict';
import { http } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'ghost-newsletter',
  createServers: () => ({
    mailer: http(
      { 'POST /v3/messages': { status: 200, body: { message: 'queued' } } },
      { latencyMs: [100, 300] },
    ),
  }),
  async round({ send, id, number }) {
    await send('POST /posts', { title: `Post ${id}-${number}` });
    await send('GET /posts');
  },
  proof: {
    faults: [
      {
        kind: 'kill',
        target: 'api',
        for: '200ms',
        when: { request: 'POST /posts', on: 'answered', nth: 2 },
      },
    ],
    async client({ send, wait }) {
      await send('POST /posts', { title: 'First' });
      await send('POST /posts', { title: 'Second' });
      await wait('4s');
      assert.deepEqual(
        (await send('GET /posts')).map(({ email }) => email),
        ['submitted', 'submitted'],
      );
    },
  },
});
