import { writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { skipUnless } from '../../support/skip.ts';
import { IS_COMPARING, IS_RECORDING } from '../mode.ts';
import { pack } from '../packed.ts';
import { RealServer, hasServer, sequenceOf, simulatedAnswers, transcript } from './redis-wire.ts';

const SEQUENCES = 300;
/** So many are recorded for tests without a server: `CONFORMANCE=record`. */
const RECORDED = 40;

/** Where a `redis-server` is installed, or named in `REDIS_SERVER`. */
describe(
  'a Redis server beside services',
  skipUnless(IS_COMPARING || hasServer(), 'needs redis-server'),
  () => {
    const real = new RealServer();
    beforeAll(() => real.start());
    afterAll(() => {
      real.stop();
    });

    test.each(['2', '3'])(
      'writes the bytes that a real one writes, in RESP %s',
      async (protocol) => {
        const recorded: (readonly string[])[] = [];
        for (let seed = 0; seed < SEQUENCES; seed += 1) {
          const commands = sequenceOf(seed, protocol);
          const told = transcript(commands, await real.answers(commands));
          recorded.push(told);
          const simulated = transcript(commands, await simulatedAnswers(commands));
          expect(simulated, `sequence ${seed}`).toEqual(told);
        }
        if (IS_RECORDING)
          writeFileSync(
            new URL(`../../golden/redis-wire-resp${protocol}.json`, import.meta.url),
            pack(recorded.slice(0, RECORDED)),
          );
      },
    );
  },
);
