// A bank with one file per account. The bug: a transfer writes the two files one after the other.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const NAMES = ['alice', 'bob'];
const balances = Object.fromEntries(
  NAMES.map((name) => [name, existsSync(name) ? Number(readFileSync(name, 'utf8')) : 100]),
);

createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  if (request.method === 'POST') {
    const { from, to, amount } = JSON.parse(text);
    balances[from] -= amount;
    balances[to] += amount;
    writeFileSync(from, String(balances[from]));
    writeFileSync(to, String(balances[to]));
  }
  response.end(JSON.stringify(balances));
}).listen(3000);
