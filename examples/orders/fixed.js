// The fixed service: it writes a new file, calls fsync, and renames it over the old one.
import { closeSync, existsSync, fsyncSync, openSync, readFileSync } from 'node:fs';
import { renameSync, writeSync } from 'node:fs';
import { createServer } from 'node:http';

const FILE = 'orders.json';
const orders = existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : [];

function save(list) {
  const file = openSync(`${FILE}.new`, 'w');
  try {
    writeSync(file, JSON.stringify(list));
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  renameSync(`${FILE}.new`, FILE);
  const folder = openSync('.', 'r');
  fsyncSync(folder);
  closeSync(folder);
}

async function handle(request, response) {
  let text = '';
  for await (const chunk of request) text += chunk;
  if (request.method === 'POST') {
    save([...orders, JSON.parse(text)]);
    orders.push(JSON.parse(text));
    response.statusCode = 201;
  }
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify(orders));
}

createServer((request, response) => {
  // The disk can be full, and a client can disconnect in the middle of a request.
  handle(request, response).catch((error) => response.writeHead(500).end(error.message));
}).listen(process.env.PORT ?? 3000, () => {
  console.log(`open, with ${orders.length} orders`);
});
