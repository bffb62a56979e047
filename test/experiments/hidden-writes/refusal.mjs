// A correct compare-and-set. The variants differ in what else a refused request writes.
import { serve } from '../services/lib/serve.js';
import { store } from './stores.mjs';

const { VARIANT } = process.env;
const AFTERWARDS = {
  counted: (isSold) => isSold || store.increment('attempts'),
  sold: (isSold) => isSold || store.increment('sold'),
  charged: () => store.increment('attempts'),
  ordered: () => store.append('orders', 'confirmed'),
  pending: (isSold) => isSold && store.update('orders', 'confirmed'),
};

serve({
  'GET /log': async () => [200, VARIANT === 'shown' ? await store.list('log') : []],
  async 'POST /orders'() {
    const seen = await store.readSold();
    if (VARIANT === 'limited') await store.increment('attempts');
    if (VARIANT === 'traced') await store.append('orders', 'received');
    if (VARIANT === 'pending') await store.append('orders', 'pending');
    const isSold = await store.sell(seen);
    const status = isSold ? 201 : 409;
    const text = `${Date.now()} ${isSold ? 'sold' : 'conflict'}`;
    await store.append('log', VARIANT === 'status' ? status : text);
    await AFTERWARDS[VARIANT]?.(isSold);
    return [status, {}];
  },
});
