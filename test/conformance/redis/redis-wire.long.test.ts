import { writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { skipUnless } from '../../support/skip.ts';
import { IS_COMPARING, IS_RECORDING } from '../mode.ts';
import { pack } from '../packed.ts';
import {
  RealServer,
  hasServer,
  sequenceOf,
  getSimulatedReplies,
  transcript,
} from './redis-wire.ts';

const SEQUENCES = 300;
/**
 * The number of sequences that `CONFORMANCE=record` saves for the tests that run without a server.
 */
const RECORDED = 40;

/** These tests run if `redis-server` is on the PATH or `REDIS_SERVER` is set. */
describe(
  'the simulated Redis server for services',
  skipUnless(IS_COMPARING || hasServer(), 'needs redis-server'),
  () => {
    const real = new RealServer();
    beforeAll(() => real.start());
    afterAll(() => {
      real.stop();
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
      if (IS_RECORDING)
        writeFileSync(
          new URL(`../../golden/redis-wire-resp${protocol}.json`, import.meta.url),
          pack(recorded.slice(0, RECORDED)),
        );
    });
  },
);
