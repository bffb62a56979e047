// Logs an error at its start. MODE `logs` then ends, `idles` stays alive without a port, and
// `closes` stays alive after it has closed its port.
import { createServer } from 'node:http';
import { setTimeout } from 'node:timers/promises';

async function main() {
  if (process.env.MODE !== 'logs') setInterval(() => {}, 60_000);
  const server = process.env.MODE === 'closes' ? createServer().listen(3000) : null;
  await setTimeout(10);
  server?.close();
  throw new Error('no such plugin');
}

await main().catch(console.error);
console.warn('using the default theme');
