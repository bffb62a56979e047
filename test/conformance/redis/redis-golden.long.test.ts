// The recordings are those of Redis 7.0.15 (Debian 12's package), from redis-real.release.test.ts.
import { expect, it } from 'vitest';

import { RedisStore } from '../../../src/redis/store.ts';
import { readRecording } from '../recordings.ts';
import { getSimulatedBytes, INLINE_RECORDING, TIME_PATTERNS } from './redis-inline.ts';
import { EDGE_SEQUENCES, edgeSequence } from './redis-edge-sequences.ts';
import { SEQUENCES, sequence, simulated } from './redis-sequences.ts';

it.each([
  { file: 'redis-7.0.15', count: SEQUENCES, drawn: sequence },
  { file: 'redis-7.0.15-edges', count: EDGE_SEQUENCES, drawn: edgeSequence },
])('the simulated Redis matches the real one on all sequences of $file', (set) => {
  const golden = readRecording(set.file);
  expect(golden).toHaveLength(set.count);
  const different = golden.flatMap((expected, index) => {
    const commands = set.drawn(index).flat();
    return simulated(set.drawn(index)).flatMap((answer, at) =>
      answer === expected[at]
        ? []
        : [`sequence ${index}, ${JSON.stringify(commands[at])}: ${answer}, Redis: ${expected[at]}`],
    );
  });
  expect(different).toEqual([]);
});

it('the simulated Redis sends the recorded bytes, including the difference between status and bulk replies', () => {
  expect([[getSimulatedBytes()]]).toEqual(readRecording(INLINE_RECORDING));
});

it('the simulated Redis returns TIME as seconds and microseconds', () => {
  const shape = TIME_PATTERNS.map((pattern): unknown => expect.stringMatching(pattern));
  expect(new RedisStore().execute(['TIME'], 1_234)).toEqual(shape);
});
