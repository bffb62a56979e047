import { fileURLToPath } from 'node:url';

import { isInternalFrame } from '../util/package-paths.ts';

/** The lines of a stack that lead to people's own code, the innermost first: neither this package's nor Node's. */
export function userFrames({ stack = '' }: { readonly stack?: string }): string[] {
  return stack
    .split('\n')
    .filter((line) => /^\s+at /.test(line))
    .filter((line) => !isInternalFrame(line) && !/\(?node:/.test(line));
}

/** The file that the innermost line of a stack in people's own code names. */
export function fileOfFrame(thrown: { readonly stack?: string }): string | null {
  const [frame = ''] = userFrames(thrown);
  const place =
    /(?:^\s*at |\()(?:async )?(file:\/\/\/[^()]+|(?:\/|[A-Za-z]:)[^()]+?):\d+:\d+\)?$/.exec(frame);
  if (place === null) return null;
  return place[1]!.startsWith('file:') ? fileURLToPath(place[1]!) : place[1]!;
}
