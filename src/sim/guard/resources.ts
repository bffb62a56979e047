import { isHostWork, isImport, isOfPackage, type Callee } from './callers.ts';

interface Hook {
  enable(): void;
  disable(): void;
}

interface AsyncHooks {
  createHook(callbacks: {
    readonly init: (id: number, type: string, trigger: number, resource: object) => void;
  }): Hook;
  /** What programs and Node's JavaScript make to name work of their own, which is seen where it begins. */
  readonly AsyncResource: new (type: string) => object;
}

/** Timers are made by functions that somebody may have kept from before the run, and by test runners that print. */
const TIMERS: ReadonlySet<string> = new Set(['Timeout', 'Immediate']);
/** What loaders begin with, Node's own and vitest's. Who acts with a loader of its own has no `import()` of the host's. */
const LOADING: ReadonlySet<string> = new Set(['FSREQPROMISE', 'TickObject']);
/** What async hooks tell of that ends with the run's own code: all else waits for the host. */
const HARMLESS: ReadonlySet<string> = new Set([
  'TickObject',
  'Microtask',
  // The first structuredClone makes one, and reads it at once.
  'MESSAGEPORT',
  // The bytes of a blob are in memory, and are read at once.
  'BLOBREADER',
  // What printing to a terminal, a pipe or a file makes.
  'TTYWRAP',
  'PIPEWRAP',
  'WRITEWRAP',
  'SHUTDOWNWRAP',
  'SIGNALWRAP',
  // Parsers of HTTP read what they are given.
  'HTTPINCOMINGMESSAGE',
  'HTTPCLIENTREQUEST',
]);

/**
 * Hears of every piece of work that is handed to the host and ends in real time, whichever function began it: reading with an open
 * file, hashing a password, a timer of a function kept from before. Null where the host does not tell.
 */
export function hostWorkHook(
  began: (what: string, at: Callee) => void,
  hasOwnLoader: () => boolean,
): Hook | null {
  const host = globalThis as {
    process?: { getBuiltinModule?: (id: string) => unknown };
  };
  const hooks = host.process?.getBuiltinModule?.('node:async_hooks') as AsyncHooks | undefined;
  if (hooks === undefined) return null;
  const { AsyncResource } = hooks;
  const init = (_id: number, type: string, _trigger: number, resource: object): void => {
    if (type === 'PROMISE') return;
    if (LOADING.has(type) && !hasOwnLoader() && isImport(init)) {
      began('import()', init);
      return;
    }
    if (HARMLESS.has(type) || resource instanceof AsyncResource) return;
    if (TIMERS.has(type) ? isOfPackage(init) : isHostWork(init)) return;
    // An exception would end the process: it can only be told.
    began(`work of the host (${type})`, init);
  };
  return hooks.createHook({ init });
}
