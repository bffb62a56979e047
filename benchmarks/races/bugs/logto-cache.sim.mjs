import assert from 'node:assert/strict';
import { postgres, redis } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'logto-cache',
  createServers: () => ({
    db: postgres({
      schema: `
        create table sign_in_page (id int primary key, title text, color text);
        insert into sign_in_page values (1, 'Sign in', 'blue');`,
    }),
    redis: redis({ persistence: 'always' }),
  }),
  async round({ send, id, number }) {
    await send('GET /sign-in-page');
    await send('PATCH /sign-in-page', { title: `Welcome ${id}-${number}` });
    await send('GET /sign-in-page');
  },
  proof: {
    faults: [
      {
        kind: 'slow-responses',
        delay: '1s',
        for: '1s',
        when: { request: 'select title, color *', from: 'api' },
      },
    ],
    async client({ send, wait }) {
      const read = send('GET /sign-in-page');
      await wait('400ms');
      assert.ok(await send('PATCH /sign-in-page', { title: 'Welcome' }));
      await read;
      await wait('1s');
      assert.equal((await send('GET /sign-in-page')).title, 'Welcome');
    },
  },
});
