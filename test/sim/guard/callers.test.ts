import { expect, test } from 'vitest';

import { captureCallerFrames } from '../../../src/sim/guard/callers.ts';

test('callers are found while `assert` has turned stack traces off', () => {
  const capture = (): number => captureCallerFrames(capture).length;
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  const count = capture();
  Error.stackTraceLimit = stackTraceLimit;
  expect(count).toBeGreaterThan(0);
});
