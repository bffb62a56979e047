// Work that follows the response, and that no read shows.
import { setTimeout as sleep } from 'node:timers/promises';

import { logError, serve } from '../services/lib/serve.js';
import { store } from './stores.mjs';

async function retry(delayMs) {
  await store.increment('attempts');
  await store.update('orders', 'billed').catch(() => sleep(delayMs).then(() => retry(delayMs)));
}

const { VARIANT } = process.env;
const WORK = {
  increment: () => store.increment('sold'),
  'slow-retry': () => retry(120_000),
  cache: () => store.cache('latest', 'order'),
};

await store.increment('sold');
serve({
  async 'POST /orders'() {
    // A random value must not hide the other keys.
    await store.cache('token', Math.random());
    await store.append('orders', 'pending');
    sleep(50).then(WORK[VARIANT]).catch(logError);
    return [201, {}];
  },
});
