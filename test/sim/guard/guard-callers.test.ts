import { expect, it } from 'vitest';

import { isHostWork } from '../../../src/sim/guard/callers.ts';

/** As a stand-in of the guard: it asks who calls it. */
function standIn(): boolean {
  return isHostWork(standIn);
}

it('takes what is called while the text of a stack is made as the work of the host', () => {
  const before: unknown = Reflect.get(Error, 'prepareStackTrace');
  let asked: boolean | null = null;
  // A test runner reads files there, to find the line of the source.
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
