import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { createServer, get } from 'node:http';
import { scheduler, setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { listen, print } from '../support/helpers.mjs';

const server = createServer((_, response) => response.end());
const port = await listen(server);
const { port1, port2 } = new MessageChannel();
const yields = {
  setImmediate: nextTurn,
  'scheduler.yield': () => scheduler.yield(),
  'thread pool': () => promisify(randomBytes)(1),
  'message and immediate': async () => {
    await new Promise((resolve) => {
      port1.once('message', resolve);
      port2.postMessage(0);
    });
    await nextTurn();
  },
};
const waits = {
  timer: () => sleep(5),
  file: () => readFile(import.meta.filename),
  network: () => new Promise((resolve) => get({ host: '127.0.0.1', port, agent: false }, resolve)),
};

for (const [way, yieldTurn] of Object.entries(yields))
  for (const [name, wait] of Object.entries(waits)) {
    let isDone = false;
    wait().then(() => (isDone = true));
    while (!isDone) await yieldTurn();
    print(name, 'completes during a loop of', way);
  }
for (const end = Date.now() + 20; Date.now() < end;) await nextTurn();
print('the clock advances');
port1.close();
server.close();
