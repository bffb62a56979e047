import assert from 'node:assert/strict';
import { mongodb } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'habitica-new-day',
  createServers: () => ({ db: mongodb() }),
  replicas: 2,
  async setup({ mongodb }) {
    const createUser = (_id) => ({ _id, health: 50, gold: 0, lastDay: 0, lockedAt: 0 });
    await mongodb('db', 'app', {
      insert: 'users',
      documents: ['user-1', 'user-2'].map(createUser),
    });
  },
  async round({ send, id }) {
    const headers = { 'x-api-user': `user-${id}` };
    await send('POST /cron', {}, headers);
    await send('POST /habits/score', {}, headers);
    await send('GET /user', undefined, headers);
  },
  proof: {
    faults: [
      {
        kind: 'slow-responses',
        delay: '500ms',
        for: '1s',
        when: { request: 'find users', from: 'api' },
      },
    ],
    async client({ send, wait }) {
      const headers = { 'x-api-user': 'user-1' };
      const first = send('POST /cron', {}, headers);
      await wait('100ms');
      await Promise.all([first, send('POST /cron', {}, headers)]);
      assert.equal((await send('GET /user', undefined, headers)).health, 45);
    },
  },
});
