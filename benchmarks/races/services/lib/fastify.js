import fastify from 'fastify';

import { logError } from './process.js';

/** Creates an application that turns errors into 503. */
export function createApp() {
  return fastify().setErrorHandler((error, _request, reply) => {
    logError(error);
    reply.code(error.statusCode ?? 503).send({ error: error.message });
  });
}

/** Listens on port 3000, and drains requests on SIGTERM. */
export async function listen(app) {
  await app.listen({ host: '0.0.0.0', port: 3000 });
  process.once('SIGTERM', () => app.close(() => process.exit()));
}
