// Uses the network, the disk and the clock, so that every setting of a run can affect it.
import { existsSync, readFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { createServer } from 'node:http';

const recovered = existsSync('log') ? readFileSync('log', 'latin1') : '';
const log = await open('log', recovered === '' ? 'w' : 'r+');
await log.write('0'.repeat(4000), 0);
const appended = await open('appended', 'a');
const { size } = await appended.stat();
await (await open('.')).sync();
await log.sync();

createServer(async (_request, response) => {
  await log.write(`${Date.now()}`.repeat(300), 0);
  await appended.write('a request\n');
  response.end(`${Date.now()} ${size} ${recovered.slice(0, 20)} ${recovered.slice(3000, 3020)}`);
}).listen(3000);
