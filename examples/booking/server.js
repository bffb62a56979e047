// An ordinary service that books seats. It charges the guest before it marks the seat as taken.
import { createServer } from 'node:http';

const taken = new Set();

createServer(async ({ url }, response) => {
  if (taken.has(url)) return response.writeHead(409).end();
  const charge = await fetch('http://payments/charges', { method: 'POST' }).catch(() => null);
  if (!charge?.ok) return response.writeHead(502).end();
  taken.add(url);
  response.writeHead(201).end();
}).listen(3000);
