import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { unpack } from '../packed.ts';
import { sequenceOf, getSimulatedReplies, transcript } from './redis-wire.ts';

/** The replies of Redis 7.0.12, recorded by redis-wire.long.test.ts. */
test.each(['2', '3'])(
  'the simulated Redis server for services sends the recorded bytes in RESP %s',
  async (protocol) => {
    const golden = new URL(`../../golden/redis-wire-resp${protocol}.json`, import.meta.url);
    for (const [seed, recorded] of unpack(readFileSync(golden, 'utf8')).entries()) {
      const commands = sequenceOf(seed, protocol);
      expect(transcript(commands, await getSimulatedReplies(commands))).toEqual(recorded);
    }
  },
);
