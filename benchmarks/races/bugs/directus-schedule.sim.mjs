import assert from 'node:assert/strict';
import { postgres, redis } from 'splitbrain/services';

import { defineBug } from '../simulations.mjs';

export const { buggy, fixed, proof, fixedProof, smoke } = defineBug({
  name: 'directus-schedule',
  createServers: () => ({
    db: postgres({
      schema: `
        create table articles (id serial primary key, title text);
        create table reports (id serial primary key, scheduled_at timestamptz, articles int);`,
    }),
    redis: redis({ persistence: 'always' }),
  }),
  replicas: 2,
  async round({ send, id, number }) {
    await send('POST /items/articles', { title: `Article ${id}-${number}` });
    await send('GET /items/articles');
    await send('GET /items/reports');
  },
  proof: {
    async client({ send, wait }) {
      await wait('5s');
      const ticks = (await send('GET /items/reports')).map((report) => report.scheduled_at);
      assert.ok(ticks.length >= 2);
      assert.deepEqual(ticks, [...new Set(ticks)]);
    },
  },
});
