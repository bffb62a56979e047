import { fileURLToPath } from 'node:url';

import { isInternalFrame } from '../util/index.ts';
import { INSTANCE_PARAMETER } from './modules/runner-exports.ts';

const INSTANCE_QUERY = new RegExp(`\\?${INSTANCE_PARAMETER}=\\d+`);

/**
 * Returns the stack frames in user code, innermost first, without those of this package and
 * Node.js.
 */
export function listUserFrames({ stack = '' }: { readonly stack?: string }): string[] {
  return stack
    .split('\n')
    .filter((line) => /^\s+at /.test(line))
    .filter((line) => !isInternalFrame(line) && !/\(?node:/.test(line))
    .map((line) => line.replace(INSTANCE_QUERY, ''));
}

/** Returns the file of the innermost stack frame in user code. */
export function findUserFile(thrown: { readonly stack?: string }): string | null {
  const [frame = ''] = listUserFrames(thrown);
  const match =
    /(?:^\s*at |\()(?:async )?(file:\/\/\/[^()]+|(?:\/|[A-Za-z]:)[^()]+?):\d+:\d+\)?$/.exec(frame);
  if (match === null) return null;
  return match[1]!.startsWith('file:') ? fileURLToPath(match[1]!) : match[1]!;
}
