import { fileURLToPath } from 'node:url';

import { isInternalFrame, parseFramePlace } from '../../util/index.ts';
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
  const file = parseFramePlace(frame)?.file ?? '';
  if (file.startsWith('file:///')) return fileURLToPath(file);
  return /^(?:\/|[A-Za-z]:)/.test(file) ? file : null;
}
