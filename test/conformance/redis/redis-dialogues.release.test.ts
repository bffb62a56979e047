import type { Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { simulateSockets, type TextSocket } from '../../services/servers/redis-sockets.ts';
import { updateRecording } from '../recordings.ts';
import { DialogueRunner, DIALOGUES, RECORDING } from './redis-dialogues.ts';
import { RealServer } from './redis-wire.ts';

const server = new RealServer();
const opened: Socket[] = [];
beforeAll(() => server.start());
afterAll(() => {
  for (const socket of opened) socket.destroy();
  server.stop();
});

function open(): Promise<TextSocket> {
  const socket = server.connect().setEncoding('latin1');
  opened.push(socket);
  const client: TextSocket = {
    text: '',
    write: (text) => socket.write(text, 'latin1'),
    end: () => socket.end(),
  };
  socket.on('data', (part: string) => (client.text += part));
  return Promise.resolve(client);
}

test('the simulated Redis server replies like a real one', async () => {
  const recorded: (readonly string[])[] = [];
  for (const dialogues of Object.values(DIALOGUES)) {
    const real = await DialogueRunner.connect({ open, wait: () => nextTurn() });
    const simulated = await DialogueRunner.connect(simulateSockets({ trace: 'off' }));
    for (const dialogue of dialogues) {
      const expected = await real.run(dialogue);
      recorded.push(expected);
      expect.soft(await simulated.run(dialogue), dialogue).toEqual(expected);
    }
  }
  updateRecording(RECORDING, recorded);
});
