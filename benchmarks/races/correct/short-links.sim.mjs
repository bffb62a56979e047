import { postgres, redis } from 'splitbrain/services';

import { defineCorrect } from '../simulations.mjs';

export const { correct, smoke } = defineCorrect({
  name: 'short-links',
  createServers: () => ({
    db: postgres({ schema: 'create table links (name text primary key, url text);' }),
    redis: redis({ persistence: 'always' }),
  }),
  replicas: 2,
  async round({ send, id, number }) {
    const name = ['sale', 'jobs', 'news'][number - 1];
    await send('POST /links', { name, url: `https://shop-${id}.example/${name}` });
    await send(`POST /links/${name}/visits`);
    await send(`GET /links/${name}`);
  },
});
