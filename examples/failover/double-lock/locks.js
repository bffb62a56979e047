import { createServer } from 'node:http';
import { Redis } from 'ioredis';

export const LEASE_MS = 600_000;

export function connect(options) {
  const redis = new Redis({
    name: 'mymaster',
    sentinels: [1, 2, 3].map((number) => ({ host: `cache-sentinel${number}`, port: 26379 })),
    // Without these, the client waits for a primary or a Sentinel that has gone silent.
    failoverDetector: true,
    sentinelCommandTimeout: 1000,
    connectTimeout: 1000,
    commandTimeout: 2000,
    socketTimeout: 3000,
    ...options,
  });
  // ioredis ends the connection for good if a failover is announced while it reconnects.
  redis.on('end', () => redis.connect().catch(() => {}));
  return redis.on('error', (error) => console.error(error.message));
}

/** Serves `POST /locks/:name`, which returns 201 to the one caller that gets the lock. */
export function serve(acquire) {
  const server = createServer(async (request, response) => {
    try {
      const isHolder = await acquire(`lock:${request.url.split('/')[2]}`);
      response.writeHead(isHolder ? 201 : 409).end();
    } catch (error) {
      response.writeHead(503).end(error.message);
    }
  }).listen(3000);
  process.once('SIGTERM', () => server.close(() => process.exit()));
}
