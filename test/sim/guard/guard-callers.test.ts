import { expect, it } from 'vitest';

import { isHostWork } from '../../../src/sim/guard/callers.ts';

/** Checks its caller, like the guard's replacements do. */
function standIn(): boolean {
  return isHostWork(standIn);
}

it('exempts calls that are made while a stack trace is being formatted', () => {
  const before: unknown = Reflect.get(Error, 'prepareStackTrace');
  let asked: boolean | null = null;
  // Test runners read source maps in this hook.
  Error.prepareStackTrace = () => {
    asked = standIn();
    return 'told';
  };
  try {
    expect(new Error('any').stack).toBe('told');
  } finally {
    Reflect.set(Error, 'prepareStackTrace', before);
  }
  expect(asked).toBe(true);
  expect(standIn()).toBe(false);
});
