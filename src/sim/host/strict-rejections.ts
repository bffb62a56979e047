import { leaveAllContexts, type Unguarded } from './async-contexts.ts';

interface HostProcess {
  readonly execArgv?: readonly string[];
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Node.js calls it for an uncaught exception, and continues if it returns true. */
  _fatalException: (error: unknown, isRejection?: boolean) => boolean;
}

const host = (globalThis as { readonly process?: unknown }).process as HostProcess | undefined;
const flags = [host?.env?.['NODE_OPTIONS'], ...(host?.execArgv ?? [])].join(' ');
const isStrict = /--unhandled[-_]rejections[= ]+"?strict/.test(flags);

/**
 * With `--unhandled-rejections=strict`, Node.js raises a rejection as an uncaught exception before
 * it emits `unhandledRejection`, so a simulated node's rejection would end the host. This skips
 * that step until the returned function is called.
 */
export function suspendStrictRejections(unguarded: Unguarded): (() => void) | null {
  if (!isStrict || host === undefined) return null;
  const original = host._fatalException;
  host._fatalException = (error, isRejection) => {
    if (isRejection !== true) return original.call(host, error, isRejection);
    // Node.js relies on `_fatalException` to clear the async context stack.
    leaveAllContexts(unguarded);
    return true;
  };
  return () => {
    host._fatalException = original;
  };
}
