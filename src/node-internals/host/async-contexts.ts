import { withoutDeprecationWarnings } from './deprecations.ts';

/** Runs `work` with access to the host's timers. */
export type Unguarded = (work: () => unknown) => unknown;
type PopContext = (asyncId: number) => unknown;

interface HostProcess {
  binding?(name: 'async_wrap'): { readonly popAsyncContext?: PopContext };
  /** Handles an uncaught exception, and leaves all async contexts. */
  _fatalException?(error: unknown): boolean;
  hasUncaughtExceptionCaptureCallback?(): boolean;
  setUncaughtExceptionCaptureCallback(capture: ((error: unknown) => void) | null): void;
}

// Not imported, because the live report runs this module in a browser.
const asyncHooks = (globalThis as Partial<typeof globalThis>).process?.getBuiltinModule(
  'node:async_hooks',
);

/** Always 0 in a browser, which has no async contexts. */
export const executionAsyncId: () => number = asyncHooks?.executionAsyncId ?? (() => 0);

/**
 * A tick that throws leaves Node in the tick's async context; Node ends the whole process when it finds that out. Nothing public puts
 * it right but an uncaught exception, which would be a test runner's.
 */
export function unwindAsyncContexts(outside: number, unguarded: Unguarded): void {
  if (executionAsyncId() === outside) return;
  const host = process as unknown as HostProcess;
  const pop = popContextOf(host);
  if (pop === undefined) leaveAllContexts(unguarded);
  else while (executionAsyncId() !== outside) if (pop(executionAsyncId()) !== true) return;
}

/** Up to Node 22. */
function popContextOf(host: HostProcess): PopContext | undefined {
  try {
    return withoutDeprecationWarnings(() => host.binding?.('async_wrap').popAsyncContext);
  } catch {
    return undefined;
  }
}

/** Empties the stack of async contexts, as Node.js does after an uncaught exception. */
export function leaveAllContexts(unguarded: Unguarded): void {
  const host = process as unknown as HostProcess;
  if (host._fatalException === undefined || host.hasUncaughtExceptionCaptureCallback?.() === true)
    return;
  host.setUncaughtExceptionCaptureCallback(() => undefined);
  try {
    // It asks for a turn of the host's event loop.
    unguarded(() => host._fatalException!(new Error('a tick has thrown')));
  } finally {
    host.setUncaughtExceptionCaptureCallback(null);
  }
}
