// A request with two writes, of which a read shows at most the first.
import { setTimeout as sleep } from 'node:timers/promises';

import { logError, serve } from '../services/lib/serve.js';
import { store } from './stores.mjs';

const { VARIANT } = process.env;
const credit = () => store.append('log', 'credit');
const RECOVERY = { audited: logError, twice: () => sleep(1000).then(credit) };

serve({
  'GET /sold': async () => [200, VARIANT === 'shown' ? await store.readSold() : 0],
  async 'POST /orders'({ body }) {
    if (VARIANT === 'traced') await store.append('orders', 'received');
    if (body.item === undefined) {
      if (VARIANT === 'fragile') setImmediate(() => body.item.id);
      await store.append('log', 'refused');
      return [400, {}];
    }
    await store.increment('sold');
    await credit().catch(RECOVERY[VARIANT]);
    return [201, {}];
  },
});
