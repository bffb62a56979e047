// Never responds if the payment fails.
import { createServer } from 'node:http';

createServer(async (_request, response) => {
  const { ok } = await fetch('http://payments/charges', { method: 'POST' });
  if (ok) response.end('paid');
}).listen(3000);
