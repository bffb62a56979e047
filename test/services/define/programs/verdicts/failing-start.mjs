// Logs an error at its start. MODE `logs` then ends, and `signals` kills itself. The others stay
// alive: `idles` without a port, `closes` after closing it, and `other port` with only that of its metrics.
import { createServer } from 'node:http';
import { setTimeout } from 'node:timers/promises';

const { MODE } = process.env;

async function main() {
  if (MODE !== 'logs') setInterval(() => {}, 60_000);
  if (MODE === 'other port') createServer().listen(9100);
  const server = MODE === 'closes' ? createServer().listen(3000) : null;
  await setTimeout(10);
  server?.close();
  throw new Error('no such plugin');
}

await main().catch(console.error);
console.warn('using the default theme');
if (MODE === 'signals') process.kill(process.pid, 'SIGTERM');
