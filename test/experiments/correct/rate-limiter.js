// Feedback behind a rate limit. Every attempt counts against the limit, even if it then fails.
import { randomUUID } from 'node:crypto';

import { connectRedis } from '../services/lib/connections.js';
import { serve } from '../services/lib/serve.js';

const MAX_REQUESTS = 4;
const WINDOW_MS = 5000;
const redis = connectRedis();

async function countRequest(apiKey) {
  const window = Math.floor(Date.now() / WINDOW_MS);
  const key = `limit:${apiKey}:${window}`;
  const [[, count]] = await redis.multi().incr(key).pexpire(key, WINDOW_MS).exec();
  return { remaining: MAX_REQUESTS - count, resetsAt: (window + 1) * WINDOW_MS };
}

serve({
  async 'POST /feedback'({ headers, body }) {
    const { remaining, resetsAt } = await countRequest(headers['x-api-key']);
    if (remaining < 0) return [429, { error: 'too many requests', resetsAt }];
    const id = randomUUID();
    await redis.hset('feedback', id, JSON.stringify({ text: body.text, sentAt: new Date() }));
    return [201, { id, rateLimit: { remaining, resetsAt } }];
  },
  'GET /feedback/count': async () => [200, { count: await redis.hlen('feedback') }],
});
