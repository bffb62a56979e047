// Three fields of one hash. A crash can lose the count of moves, or destroy stock.
import { connectRedis } from '../services/lib/connections.js';
import { serve } from '../services/lib/serve.js';

const redis = connectRedis();

serve({
  'GET /shelves': async () => [200, await redis.hgetall('shelves')],
  async 'POST /orders'() {
    await redis.hincrby('shelves', 'back', -5);
    await redis.hincrby('shelves', 'front', 5);
    await redis.hincrby('shelves', 'moves', 1);
    return [201, {}];
  },
});
