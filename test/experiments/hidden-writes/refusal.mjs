// A correct compare-and-set. The variants differ in what else a refused request writes.
import { serve } from '../services/lib/serve.js';
import { store } from './stores.mjs';

const { VARIANT } = process.env;

serve({
  'GET /log': () => [200, []],
  async 'POST /orders'() {
    const seen = await store.readSold();
    const isSold = await store.sell(seen);
    const status = isSold ? 201 : 409;
    const text = `${Date.now()} ${isSold ? 'sold' : 'conflict'}`;
    await store.append('log', VARIANT === 'status' ? status : text);
    if (VARIANT === 'charged') await store.increment('attempts');
    return [status, {}];
  },
});
