import { expect, it } from 'vitest';

import type { AofMode } from '../../../src/redis/persistence/append-only-file.ts';
import { MODES, RESTART_SEQUENCES, readSimulatedAfterRestarts } from './redis-restarts.ts';
import { readRecording } from '../recordings.ts';

const SEQUENCES = Array.from({ length: RESTART_SEQUENCES }, (_, index) => index);

const simulated = (aof: AofMode): readonly (readonly string[])[] =>
  SEQUENCES.map((index) => readSimulatedAfterRestarts(aof, index));

it.each(MODES)(
  'after SIGKILL with aof %s, the simulated server has the same data as the recorded one',
  (aof) => {
    const recorded = readRecording('redis-7.0.15-restarts');
    const from = MODES.indexOf(aof) * RESTART_SEQUENCES;
    expect(simulated(aof)).toEqual(recorded.slice(from, from + RESTART_SEQUENCES));
  },
);
