import { expect, it } from 'vitest';

import { isHostWork } from '../../../src/sim/guard/callers.ts';

/** Checks its caller, like the guard's replacements do. */
function checkCaller(): boolean {
  return isHostWork(checkCaller);
}

it('exempts calls that are made while a stack trace is being formatted', () => {
  const before: unknown = Reflect.get(Error, 'prepareStackTrace');
  let isExempt: boolean | null = null;
  // Test runners read source maps in this hook.
  Error.prepareStackTrace = () => {
    isExempt = checkCaller();
    return 'told';
  };
  try {
    expect(new Error('any').stack).toBe('told');
  } finally {
    Reflect.set(Error, 'prepareStackTrace', before);
  }
  expect(isExempt).toBe(true);
  expect(checkCaller()).toBe(false);
});
