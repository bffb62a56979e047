// A failed order is marked and undone. One variant loses stock.
import { createServer } from 'node:http';

const { VARIANT } = process.env;
const orders = [];
let stock = 5;
const post = (url) => fetch(url, { method: 'POST' }).catch(() => null);

createServer(async ({ method, url }, response) => {
  if (method === 'GET') return response.end(JSON.stringify(url === '/stock' ? { stock } : orders));
  stock -= 1;
  const isPaid = (await post('http://bank/charges')) !== null;
  orders.push({ state: isPaid ? 'paid' : 'failed' });
  if (!isPaid) await post('http://bank/refunds');
  if (!isPaid && VARIANT !== 'leak') stock += 1;
  response.writeHead(isPaid ? 201 : 503).end('{}');
}).listen(3000);
