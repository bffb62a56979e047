import {
  isHostWork,
  isImport,
  isCalledByPackage,
  isSynchronousZlib,
  type Callee,
} from './callers.ts';

interface Hook {
  enable(): void;
  disable(): void;
}

interface AsyncHooks {
  createHook(callbacks: {
    readonly init: (id: number, type: string, trigger: number, resource: object) => void;
    readonly trackPromises: boolean;
  }): Hook;
  /**
   * JavaScript code creates these to label its own work. Any real I/O behind them is detected
   * separately.
   */
  readonly AsyncResource: new (type: string) => object;
}

/**
 * Timers can come from functions that were captured before the run, or from test runners that print
 * output.
 */
const TIMERS: ReadonlySet<string> = new Set(['Timeout', 'Immediate']);
/**
 * The resource types with which the Node.js and Vitest loaders start an `import()`. Programs with
 * their own loader never use those.
 */
const LOADING: ReadonlySet<string> = new Set(['FSREQPROMISE', 'TickObject']);
/** Resource types that complete without waiting for real time. */
const HARMLESS: ReadonlySet<string> = new Set([
  'TickObject',
  'Microtask',
  // The first `structuredClone` call creates a port and reads it synchronously.
  'MESSAGEPORT',
  // The bytes of a blob are in memory and are read immediately.
  'BLOBREADER',
  // Printing to a terminal, pipe or file creates these.
  'TTYWRAP',
  'PIPEWRAP',
  'WRITEWRAP',
  'SHUTDOWNWRAP',
  'SIGNALWRAP',
  // HTTP parsers only process the bytes that they are given.
  'HTTPINCOMINGMESSAGE',
  'HTTPCLIENTREQUEST',
]);

/**
 * Creates an async hook that reports all work that completes in real time, whichever function
 * started it. Examples are reads from an open file, password hashing, and timers from a captured
 * function. Returns null if async hooks are unavailable.
 */
export function createHostWorkHook(
  onStart: (what: string, at: Callee) => void,
  hasCustomLoader: () => boolean,
): Hook | null {
  const host = globalThis as {
    process?: { getBuiltinModule?: (id: string) => unknown };
  };
  const hooks = host.process?.getBuiltinModule?.('node:async_hooks') as AsyncHooks | undefined;
  if (hooks === undefined) return null;
  const { AsyncResource } = hooks;
  const init = (_id: number, type: string, _trigger: number, resource: object): void => {
    if (LOADING.has(type) && !hasCustomLoader() && isImport(init)) {
      onStart('import()', init);
      return;
    }
    if (HARMLESS.has(type) || resource instanceof AsyncResource) return;
    if (type === 'ZLIB' && isSynchronousZlib(init)) return;
    if (TIMERS.has(type) ? isCalledByPackage(init) : isHostWork(init)) return;
    // Only report it, because an exception in an async hook would terminate the process.
    onStart(`real async operation (${type})`, init);
  };
  // Tracking would slow down every promise, and give it properties that `inspect` shows.
  return hooks.createHook({ init, trackPromises: false });
}
