// An ordinary service that stores orders in a file.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const FILE = 'orders.json';
const orders = existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : [];

createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  if (request.method === 'POST') {
    orders.push(JSON.parse(text));
    writeFileSync(FILE, JSON.stringify(orders));
    response.statusCode = 201;
  }
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify(orders));
}).listen(process.env.PORT ?? 3000, () => {
  console.log(`open, with ${orders.length} orders`);
});
