import { expect, it } from 'vitest';

import { readRecording } from '../recordings.ts';
import { classify, RECORDING } from './redis-meaning.ts';

it('classifies each command as COMMAND did on the recorded server', () => {
  const rows = readRecording(RECORDING);
  expect(rows.length).toBeGreaterThan(300);
  expect(rows.map(([command]) => classify(command!))).toEqual(rows);
});
