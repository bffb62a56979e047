import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { expect, it } from 'vitest';

import { RealRedis } from './real-redis.ts';
import { runPubSubSession } from './redis-pubsub.ts';
import { IS_RECORDING } from '../mode.ts';
import { createSimulatedServer, GOLDEN } from './simulated-pubsub.ts';

/** The reply to PING, without and with a subscription. */
const PONG = /(?:\+PONG|\*2\r\n\$4\r\npong\r\n\$0\r\n)\r\n$/;

it('a real Redis server sends a subscriber the same bytes as the simulated one', async () => {
  const server = new RealRedis(19_020);
  await server.start();
  const socket = connect(19_020, '127.0.0.1');
  let text = '';
  socket.setEncoding('utf8').on('data', (part: string) => (text += part));
  /** The reply to PING arrives after everything that the server sent before it. */
  const flush = async (): Promise<void> => {
    socket.write('PING\r\n');
    while (!PONG.test(text)) await once(socket, 'data');
    text = text.replace(PONG, '');
  };
  try {
    const real = await runPubSubSession({
      send: async (command) => {
        const reply = await server.send(command);
        await flush();
        return reply;
      },
      listen: async (line) => {
        socket.write(`${line}\r\n`);
        await flush();
      },
      heard: () => text,
    });
    if (IS_RECORDING) writeFileSync(GOLDEN, `${JSON.stringify(real, null, 2)}\n`);
    expect(await runPubSubSession(createSimulatedServer())).toEqual(real);
  } finally {
    socket.destroy();
    await server.stop();
  }
});
