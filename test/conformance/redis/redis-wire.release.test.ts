import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { updateRecording } from '../recordings.ts';
import { EXPIRY_DIALOGUES, EXPIRY_RECORDING, listExpiryCommands } from './redis-expiry.ts';
import { RealServer, sequenceOf, getSimulatedReplies, transcript } from './redis-wire.ts';

const SEQUENCES = 300;
/** The number of sequences that `CONFORMANCE=record` saves for redis-wire.test.ts. */
const RECORDED = 40;

describe('the simulated Redis server for services', () => {
  const real = new RealServer();
  beforeAll(() => real.start());
  afterAll(() => {
    real.stop();
  });

  test('leaves the same expiry as a real one', async () => {
    const recorded: (readonly string[])[] = [];
    for (const dialogue of EXPIRY_DIALOGUES) {
      const commands = listExpiryCommands(dialogue);
      const expected = transcript(commands, await real.send(commands));
      recorded.push(expected);
      expect
        .soft(transcript(commands, await getSimulatedReplies(commands)), dialogue)
        .toEqual(expected);
    }
    updateRecording(EXPIRY_RECORDING, recorded);
  });

  test.each(['2', '3'])('sends the same bytes as a real one in RESP %s', async (protocol) => {
    const recorded: (readonly string[])[] = [];
    for (let seed = 0; seed < SEQUENCES; seed += 1) {
      const commands = sequenceOf(seed, protocol);
      const expected = transcript(commands, await real.send(commands));
      recorded.push(expected);
      const simulated = transcript(commands, await getSimulatedReplies(commands));
      expect(simulated, `sequence ${seed}`).toEqual(expected);
    }
    updateRecording(`redis-wire-resp${protocol}`, recorded.slice(0, RECORDED));
  });
});
