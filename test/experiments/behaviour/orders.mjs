// Stores an order as open, asks the bank, and then follows the policy `ON_ERROR`.
import { createServer } from 'node:http';

const { METHOD, ON_ERROR } = process.env;
const orders = [];
const ask = (method, path) => fetch(`http://bank${path}`, { method }).catch(() => null);

createServer(async ({ method }, response) => {
  if (method === 'GET') return response.end(JSON.stringify(orders));
  const order = { state: 'offen' };
  orders.push(order);
  const isPaid = (await ask(METHOD, '/a')) !== null;
  if (!isPaid && ON_ERROR === 'undo') await ask('POST', '/b');
  if (isPaid || ON_ERROR !== 'nothing') order.state = isPaid ? 'bezahlt' : 'verworfen';
  response.writeHead(isPaid ? 201 : 503).end('{}');
}).listen(3000);
