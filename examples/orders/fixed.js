// The fixed service: it writes a new file, calls fsync, and renames it over the old one.
import { closeSync, existsSync, fsyncSync, openSync, readFileSync } from 'node:fs';
import { renameSync, writeSync } from 'node:fs';
import { createServer } from 'node:http';

const FILE = 'orders.json';
const orders = existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : [];

function save() {
  const file = openSync(`${FILE}.new`, 'w');
  writeSync(file, JSON.stringify(orders));
  fsyncSync(file);
  closeSync(file);
  renameSync(`${FILE}.new`, FILE);
  const folder = openSync('.', 'r');
  fsyncSync(folder);
  closeSync(folder);
}

createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  if (request.method === 'POST') {
    orders.push(JSON.parse(text));
    save();
    response.statusCode = 201;
  }
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify(orders));
}).listen(process.env.PORT ?? 3000, () => {
  console.log(`open, with ${orders.length} orders`);
});
