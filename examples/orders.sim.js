import { simulation } from 'splitbrain';
import { client } from './orders/client.js';

/** Two clients place orders under random faults. `server` is an unmodified Node.js program. */
const shopWith = (name, server) =>
  simulation({
    name,
    services: { shop: { entry: new URL(server, import.meta.url) } },
    clients: 2,
    client,
    faults: { profile: 'auto', until: '2s' },
    duration: '8s',
    model: 'set',
  });

export const orders = shopWith('orders', './orders/server.js');
export const fixed = shopWith('orders-fixed', './orders/fixed.js');

// The former names of the fixed variant.
export { fixed as mended, fixed as 'orders-mended' };
