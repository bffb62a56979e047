// Responds after RESPONSE_MS, and after a restart opens its port after START_MS. Either may be `never`.
import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { START_MS = '0', RESPONSE_MS = '0' } = process.env;

function after(delayMs, action) {
  if (delayMs === 'never') setInterval(() => undefined, 60_000);
  else setTimeout(action, Number(delayMs));
}

const server = createServer((_, response) => after(RESPONSE_MS, () => response.end('[]')));
after(existsSync('started') ? START_MS : '0', () => server.listen(3000));
writeFileSync('started', '');
