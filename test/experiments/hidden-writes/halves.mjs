// A request with two writes, of which no read shows any.
import { setTimeout as sleep } from 'node:timers/promises';

import { serve } from '../services/lib/serve.js';
import { store } from './stores.mjs';

const { VARIANT } = process.env;
const credit = () => store.append('log', 'credit');
const RECOVERY = { twice: () => sleep(1000).then(credit) };

serve({
  'GET /sold': async () => [200, 0],
  async 'POST /orders'({ body }) {
    if (VARIANT === 'traced') await store.append('orders', 'received');
    if (body.item === undefined) {
      await store.append('log', 'refused');
      return [400, {}];
    }
    await store.increment('sold');
    await credit().catch(RECOVERY[VARIANT]);
    return [201, {}];
  },
});
