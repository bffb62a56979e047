// A lock server with leases and fencing tokens. It speaks lines of JSON over TCP.
import fs from 'node:fs';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';

const PORT = 7000;
const LEASE_MS = 1000;
const BLOCK = 3;
const DIRECTORY = '/tmp';
const leases = new Map();

const reserved = fs.readdirSync(DIRECTORY).filter((name) => name.endsWith('.tokens'));
let limit = Math.max(0, ...reserved.map((name) => parseInt(name)));
let lastToken = limit;
// A lease of the previous process may still be valid.
const opensAt = performance.now() + (reserved.length > 0 ? LEASE_MS : 0);

function takeToken() {
  if (lastToken === limit) {
    limit += BLOCK;
    fs.writeFileSync(`${DIRECTORY}/${limit}.tokens`, '');
    const descriptor = fs.openSync(DIRECTORY);
    fs.fsyncSync(descriptor);
    fs.closeSync(descriptor);
  }
  return ++lastToken;
}

function execute({ type, key, token }) {
  const now = performance.now();
  const lease = leases.get(key)?.end > now ? leases.get(key) : undefined;
  if (type === 'acquire') {
    if (lease !== undefined || now < opensAt) return { ok: false };
    leases.set(key, { token: takeToken(), end: now + LEASE_MS });
    return { ok: true, token: lastToken };
  }
  if (lease?.token !== token) return { ok: false };
  lease.end = type === 'renew' ? now + LEASE_MS : now;
  return { ok: true };
}

createServer((socket) => {
  socket.on('error', () => {});
  createInterface(socket)
    .on('error', () => {})
    .on('line', (line) => {
      const request = JSON.parse(line);
      const reply = execute(request);
      socket.write(`${JSON.stringify(reply)}\n`);
    });
}).listen(PORT);
