import { expect, it } from 'vitest';

import { RECORDING, getSimulatedRows } from './redis-limits.ts';
import { readRecording } from '../recordings.ts';

it('the simulated server rejects, counts changes and evicts like the recorded one', () => {
  expect(getSimulatedRows()).toEqual(readRecording(RECORDING));
});
