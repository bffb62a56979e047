// The arguments of `fs` that Node.js validates in native code instead of in its library.

import { validate } from '../library/shared-library.ts';

type Check = (args: readonly unknown[]) => void;

/** The highest mode of both `access` and `copyFile`. */
const MAX_MODE = 7;
const TAKE_DESCRIPTOR = (
  'close read readBuffers writeBuffer writeBuffers writeString ftruncate fstat fchmod fchown ' +
  'futimes fsync fdatasync'
).split(' ');

const checkDescriptor: Check = ([descriptor]) => {
  validate('Int32', descriptor, 'fd', 0);
};

function checkMode(mode: unknown): void {
  if (mode == null) return;
  if (typeof mode !== 'number')
    throw Object.assign(new TypeError('mode must be int32 or null/undefined'), {
      code: 'ERR_INVALID_ARG_TYPE',
    });
  if (!(mode >= 0 && mode <= MAX_MODE))
    throw Object.assign(new RangeError(`mode is out of range: >= 0 && <= ${MAX_MODE}`), {
      code: 'ERR_OUT_OF_RANGE',
    });
}

/** By the name of the binding. A check throws synchronously, even if the call has a callback. */
export const NATIVE_CHECKS: Readonly<Record<string, Check>> = {
  ...Object.fromEntries(TAKE_DESCRIPTOR.map((name) => [name, checkDescriptor])),
  access: (args) => {
    checkMode(args[1]);
  },
  copyFile: (args) => {
    checkMode(args[2]);
  },
};

/** A write uses the current position unless it is given a safe integer. Even a bigint is ignored. */
export function toWritePosition(position: unknown): number | null {
  return Number.isSafeInteger(position) ? (position as number) : null;
}
