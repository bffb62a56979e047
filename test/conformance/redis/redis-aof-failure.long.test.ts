import { expect, it } from 'vitest';

import { AOF_FAILURE_SEQUENCES, getRepliesAfterAofFailure } from './redis-aof-failure.ts';
import { readRecording } from '../recordings.ts';

const SEQUENCES = Array.from({ length: AOF_FAILURE_SEQUENCES }, (_, index) => index);

it('a simulated server with a failed append-only file rejects the same commands as the recorded one', () => {
  const recorded = readRecording('redis-7.0.15-refusals');
  expect(SEQUENCES.map(getRepliesAfterAofFailure)).toEqual(recorded);
});
