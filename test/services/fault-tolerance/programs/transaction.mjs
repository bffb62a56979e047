import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const socket = connect(5432, 'db');

async function send(type, body) {
  const length = Buffer.alloc(4);
  length.writeInt32BE(body.length + 4);
  socket.write(Buffer.concat([Buffer.from(type), length, Buffer.from(body)]));
  while (!(await once(socket, 'data'))[0].includes('Z\0\0\0\x05'));
}

await send('', '\0\x03\0\0user\0app\0database\0postgres\0\0');
for (const step of process.env.STEPS.split(','))
  await (step === 'sleep' ? sleep(60_000) : send('Q', `${step}\0`));
