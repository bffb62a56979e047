// Updates a remote account with read-modify-write, under a Redlock on five Redis servers.
const { createServer } = require('node:http');
const { Redis } = require('ioredis');
const Redlock = require('redlock');

const servers = [1, 2, 3, 4, 5].map((number) => new Redis({ host: `redis${number}` }));
for (const server of servers) server.on('error', () => null);
const locks = new Redlock(servers, { retryCount: 5, retryDelay: 100 });
const ACCOUNT = 'http://accounts/account';

async function add() {
  const lock = await locks.lock('account', 300);
  const { version } = await (await fetch(ACCOUNT, { signal: AbortSignal.timeout(1_000) })).json();
  const headers = { 'content-type': 'application/json' };
  if (process.env.FENCED) headers['if-match'] = String(version);
  const { ok } = await fetch(ACCOUNT, {
    method: 'PUT',
    signal: AbortSignal.timeout(1_000),
    headers,
    body: JSON.stringify({ version }),
  });
  await lock.unlock().catch(() => null);
  return ok;
}

createServer(async (_, response) => {
  const isAdded = await add().catch(() => false);
  response.statusCode = isAdded ? 201 : 503;
  response.end();
}).listen(3000);
