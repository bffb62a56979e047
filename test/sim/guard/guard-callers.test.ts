import { expect, it } from 'vitest';

import { captureCallerFrames, isHostWork } from '../../../src/sim/guard/callers.ts';
import { AmbientGuard } from '../../../src/sim/guard/guard.ts';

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

it('finds callers while `assert` has turned stack traces off', () => {
  const capture = (): number => captureCallerFrames(capture).length;
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  const count = capture();
  Error.stackTraceLimit = stackTraceLimit;
  expect(count).toBeGreaterThan(0);
});

it("lets a patched fs read the clock during the simulator's own I/O", () => {
  const guard = new AmbientGuard(true);
  guard.install();
  try {
    AmbientGuard.runUnguarded(() => Date.now());
  } finally {
    guard.uninstall();
  }
  expect(guard.violation).toBeNull();
});
