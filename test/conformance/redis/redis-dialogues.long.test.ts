import { expect, test } from 'vitest';

import { simulateSockets } from '../../services/servers/redis-sockets.ts';
import { readRecording } from '../recordings.ts';
import { DialogueRunner, DIALOGUES, RECORDING } from './redis-dialogues.ts';

const rows = readRecording(RECORDING);
const recorded = new Map(
  Object.values(DIALOGUES)
    .flat()
    .map((dialogue, index) => [dialogue, rows[index]]),
);

test.each(Object.entries(DIALOGUES))(
  'the simulated Redis server replies like the recorded one for %s',
  async (_, dialogues) => {
    const simulated = await DialogueRunner.connect(simulateSockets({ trace: 'off' }));
    for (const dialogue of dialogues)
      expect.soft(await simulated.run(dialogue), dialogue).toEqual(recorded.get(dialogue));
  },
);
