import { expect, test } from 'vitest';

import { readRecording } from '../recordings.ts';
import { EXPIRY_DIALOGUES, EXPIRY_RECORDING, listExpiryCommands } from './redis-expiry.ts';
import { sequenceOf, getSimulatedReplies, transcript } from './redis-wire.ts';

/** The replies of Redis 7.0.12, recorded by redis-wire.release.test.ts. */
test.each(['2', '3'])(
  'the simulated Redis server for services sends the recorded bytes in RESP %s',
  async (protocol) => {
    for (const [seed, recorded] of readRecording(`redis-wire-resp${protocol}`).entries()) {
      const commands = sequenceOf(seed, protocol);
      expect(transcript(commands, await getSimulatedReplies(commands))).toEqual(recorded);
    }
  },
);

test.each(EXPIRY_DIALOGUES)(
  '%s leaves the same expiry as on the recorded server',
  async (dialogue) => {
    const commands = listExpiryCommands(dialogue);
    expect(transcript(commands, await getSimulatedReplies(commands))).toEqual(
      readRecording(EXPIRY_RECORDING)[EXPIRY_DIALOGUES.indexOf(dialogue)],
    );
  },
);
