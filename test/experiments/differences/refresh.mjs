// Two requests spend one refresh token, and the loser marks the credential as broken.
import { createServer } from 'node:http';

const credential = { isExpired: true, status: 'connected' };
let shared;

async function refresh() {
  if (!credential.isExpired) return 200;
  const { ok, status } = await fetch('http://provider/token', { method: 'POST' });
  Object.assign(credential, ok ? { isExpired: false } : { status: 'needs-reconnect' });
  return status;
}

createServer(async ({ method }, response) => {
  if (method === 'GET') return response.end(JSON.stringify(credential));
  const pending = process.env.VARIANT === 'fixed' ? (shared ??= refresh()) : refresh();
  response.writeHead(await pending).end('{}');
}).listen(3000);
