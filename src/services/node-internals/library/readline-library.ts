// The host's `readline` tells a late line feed by the real clock. This copy asks the active
// process. All processes share it, because loading it takes longer than the rest of a start.

import { AmbientGuard } from '../../../sim/index.ts';
import { createProcessLibrary } from './process-library.ts';
import type { NodeLibrary } from './node-library.ts';

const getGlobals = (): typeof globalThis =>
  (AmbientGuard.programGlobals ?? globalThis) as typeof globalThis;

let library: NodeLibrary | undefined;

export function loadReadline(): Record<string, unknown> {
  library ??= createProcessLibrary({
    bindings: {},
    modules: {
      // Only a REPL keeps its history in a file.
      fs: {},
      os: {},
      timers: {
        setTimeout: (callback: () => void, delayMs: number) =>
          getGlobals().setTimeout(callback, delayMs),
        clearTimeout: (timer: NodeJS.Timeout) => {
          getGlobals().clearTimeout(timer);
        },
      },
    },
    process,
    language: { DateNow: () => getGlobals().Date.now() },
  });
  return library.require('readline') as Record<string, unknown>;
}
