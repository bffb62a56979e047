// Serves a stale rate while it fetches the next one.
import { LRUCache } from 'lru-cache';

import { callPartner } from './lib/partner.js';
import { serve } from './lib/serve.js';

const rates = new LRUCache({
  max: 100,
  ttl: 3000,
  allowStale: true,
  noDeleteOnFetchRejection: true,
  fetchMethod: (currency) => callPartner(`/rates/${currency}`),
});

serve(() => rates.fetch('eur'));
