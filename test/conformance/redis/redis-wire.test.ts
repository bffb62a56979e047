import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

import { unpack } from '../packed.ts';
import { sequenceOf, simulatedAnswers, transcript } from './redis-wire.ts';

/** What Redis 7.0.12 wrote, recorded by redis-wire.long.test.ts. */
test.each(['2', '3'])(
  'a Redis server beside services writes the bytes of a real one, in RESP %s',
  async (protocol) => {
    const golden = new URL(`../../golden/redis-wire-resp${protocol}.json`, import.meta.url);
    for (const [seed, recorded] of unpack(readFileSync(golden, 'utf8')).entries()) {
      const commands = sequenceOf(seed, protocol);
      expect(transcript(commands, await simulatedAnswers(commands))).toEqual(recorded);
    }
  },
);
