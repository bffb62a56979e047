// The first request starts a poller, which stops after a minute without requests. With BUG, a file
// says that the poller runs, so no request starts it after a restart.
import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { BUG, IDLE_MS = '60000' } = process.env;
let poller = null;
let lastUseMs = 0;

function poll() {
  if (Date.now() - lastUseMs < Number(IDLE_MS)) {
    fetch('http://rates/latest').then((response) => response.text(), console.error);
    return;
  }
  clearInterval(poller);
  poller = null;
}

createServer((_, response) => {
  lastUseMs = Date.now();
  if (BUG === undefined || !existsSync('polling')) poller ??= setInterval(poll, 5000);
  writeFileSync('polling', '');
  response.end();
}).listen(3000);
