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

    test.each([
      'RPUSH k a; RPOPLPUSH k k',
      'RPUSH k a; LMOVE k k LEFT RIGHT',
      'RPUSH k a; BLMOVE k k LEFT LEFT 1',
      'RPUSH k a; BRPOPLPUSH k k 1',
      'RPUSH k a; LSET k 0 b',
      'SADD k a; SMOVE k k a',
      'SADD k a; SUNIONSTORE k k',
      'SADD k a; SINTERSTORE k k k',
      'SADD k a; SDIFFSTORE k k j',
      'ZADD k 1 a; ZINCRBY k 1 a',
      'SET k 1; RENAME k k',
      'SET k 1; RENAMENX k k',
      'SET k 1; GETSET k 2',
      'SET k 1; MSET k 2',
      'SET k 1; INCRBYFLOAT k 2',
      'SET k 1; APPEND k 2',
      'XADD k 1 f v; XTRIM k MAXLEN 0',
      'XADD k 1 f v; XDEL k 1',
      "SET k 1; SELECT 1; EVAL redis.call('FLUSHALL') 0; SELECT 0",
    ])('leaves the same expiry as a real one after %s', async (dialogue) => {
      const [first, ...rest] = dialogue.split('; ');
      const lines = ['FLUSHALL', first!, 'PEXPIREAT k 9000000000000', ...rest, 'PEXPIRETIME k'];
      const commands = lines.map((line) => line.split(' '));
      expect(transcript(commands, await getSimulatedReplies(commands))).toEqual(
        transcript(commands, await real.send(commands)),
      );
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
