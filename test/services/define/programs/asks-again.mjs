// Retries a payment until it gets a response. It sends an idempotency key if KEY is set,
// and the time if TIMESTAMP is set.
import { createServer } from 'node:http';

createServer(async (request, response) => {
  const headers = process.env.KEY === undefined ? {} : { 'idempotency-key': process.env.KEY };
  for (let attempt = 1; attempt <= 10; attempt += 1)
    try {
      const signal = AbortSignal.timeout(300);
      await fetch('http://payments/charges', {
        method: 'POST',
        body: process.env.TIMESTAMP === undefined ? request.url : `${request.url} ${Date.now()}`,
        headers,
        signal,
      });
      break;
    } catch {
      // Retry.
    }
  response.end('paid');
}).listen(3000);
