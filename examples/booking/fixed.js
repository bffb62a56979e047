// Marks the seat as taken in the same step as the check, and releases it if the charge fails.
import { createServer } from 'node:http';

const taken = new Set();

createServer(async ({ url }, response) => {
  if (taken.has(url)) return response.writeHead(409).end();
  taken.add(url);
  const charge = await fetch('http://payments/charges', { method: 'POST' }).catch(() => null);
  if (!charge?.ok) taken.delete(url);
  response.writeHead(charge?.ok ? 201 : 502).end();
}).listen(3000);
