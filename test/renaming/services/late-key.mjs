import { createServer } from 'node:http';

// The bug: the key is stored only after the call, so a retry or a concurrent copy calls again.
const seen = new Set();
const server = createServer(async (request, response) => {
  request.resume();
  const key = request.headers['idempotency-key'];
  try {
    if (!seen.has(key))
      await fetch(`http://bank${process.env.TARGET}`, {
        method: 'POST',
        signal: AbortSignal.timeout(2000),
      });
    seen.add(key);
  } catch {
    response.statusCode = 502;
  }
  response.end(process.env.BODY ?? '{}');
});
server.listen(3000);
process.once('SIGTERM', () => server.close(() => process.exit()));
