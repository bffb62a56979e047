import { once } from 'node:events';
import { stat } from 'node:fs';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

import { block, listen, print } from '../support/helpers.mjs';

const server = createServer();
const port = await listen(server);
const phases = {
  'I/O': (callback) => stat('.', callback),
  timer: (callback) => setTimeout(callback, 1),
  immediate: (callback) => setImmediate(callback),
};

for (const [phase, enter] of Object.entries(phases))
  for (const isScheduledFirst of [true, false]) {
    const client = connect(port, '127.0.0.1');
    const [[accepted]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
    const unused = connect(port, '127.0.0.1');
    const [[other]] = await Promise.all([once(server, 'connection'), once(unused, 'connect')]);
    await sleep(3);
    const order = [];
    await new Promise((resolve) => {
      const record = (name) => () => order.push(name) === 4 && resolve();
      accepted.once('data', record('data'));
      const schedule = () => {
        unused.once('close', record('close')).destroy();
        setImmediate(record('immediate'));
      };
      enter(() => {
        client.write('x');
        setTimeout(record('timer'), 10);
        if (isScheduledFirst) schedule();
        block(25);
        console.log(`blocked in ${phase}`);
        if (!isScheduledFirst) schedule();
      });
    });
    print(order);
    for (const socket of [client, accepted, other]) socket.destroy();
  }
server.close();
