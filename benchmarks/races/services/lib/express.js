import express from 'express';

import { logError } from './process.js';

export const createApp = () => express().use(express.json());

/** Listens on port 3000, turns errors into 503, and drains requests on SIGTERM. */
export function listen(app) {
  app.use((error, _request, response, _next) => {
    logError(error);
    response.status(503).json({ error: 'service unavailable' });
  });
  const server = app.listen(3000);
  process.once('SIGTERM', () => server.close(() => process.exit()));
  return server;
}
