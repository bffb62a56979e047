// Uses the network, the disk and the clock, so that every setting of a spec changes its run.
import { open } from 'node:fs/promises';
import { connect, createServer } from 'node:net';

createServer((socket) => socket.on('error', () => {}).resume()).listen(7000);
const log = await open('/tmp/ping.log', 'a');
setInterval(async () => {
  await log.write('ping\n');
  await log.sync();
  connect(7000, process.env.PEER)
    .on('error', () => {})
    .end(String(Date.now()));
}, 100);
