// Service files receive their globals from the loader. `Function`, indirect `eval`,
// `vm.runInThisContext` and `this` in a sloppy function still reach the host's global object, and
// Node.js modules read the host's `process`. During a run, both are redirected to the active
// process.

import { AmbientGuard, captureCallerFrames, type Callee } from '../../../sim/index.ts';
import { isServiceScript } from '../modules/service-script.ts';
import type { Replacements } from '../../../util/index.ts';
import { serviceGlobal } from './service-global.ts';
import { PERFORMANCE_CLASSES, SHARED_GLOBALS } from './shared-globals.ts';

type Values = Record<string, unknown>;
type IsCaller = (frame: NodeJS.CallSite) => boolean;

/** Host globals that expose real time, randomness, environment or I/O. */
const REDIRECTED: readonly string[] = [
  'globalThis',
  'global',
  'process',
  'console',
  'crypto',
  'navigator',
  'queueMicrotask',
  'performance',
  ...PERFORMANCE_CLASSES,
  'Navigator',
  'Storage',
  'structuredClone',
  'Temporal',
  'localStorage',
  'sessionStorage',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'clearImmediate',
  'AbortSignal',
  'WebAssembly',
  'WeakRef',
  'FinalizationRegistry',
  'fetch',
  'Headers',
  'Request',
  'Response',
  'FormData',
  'WebSocket',
  'EventSource',
  'Blob',
  'File',
  'CompressionStream',
  'DecompressionStream',
  'MessageChannel',
  'MessagePort',
  'BroadcastChannel',
  'CloseEvent',
  'ErrorEvent',
  // The simulator reads these too often to afford an accessor. If it shares a global object with
  // the services, `AmbientGuard` redirects `Date.now` and similar functions instead.
  ...(serviceGlobal === globalThis ? [] : ['Math', 'Date', 'Atomics']),
].filter((name) => name in serviceGlobal);
/**
 * Node.js prints these once per host process, so only the first simulated process would get them.
 */
const HOST_WARNINGS: readonly unknown[] = ['DeprecationWarning', 'ExperimentalWarning'];

// The accessors below must not read a global that has an accessor itself.
const { hasOwn } = Object;

const isServiceCode: IsCaller = (frame) => frame.isEval() || isServiceScript(frame.getFileName());
const isNodeModule: IsCaller = (frame) => frame.getFileName()?.startsWith('node:') === true;

/** Returns the active process's globals if `isCaller` accepts the caller of `callee`. */
function findGlobals(callee: Callee, isCaller: IsCaller): Values | null {
  const globals = AmbientGuard.programGlobals as Values | null;
  if (globals === null) return null;
  // Built-in functions such as `Reflect.get` have frames without a script.
  const caller = captureCallerFrames(callee, 3).find((frame) => frame.getLineNumber() !== null);
  return caller !== undefined && isCaller(caller) ? globals : null;
}

function redirect(
  replacements: Replacements,
  owner: object,
  key: string,
  findOwner: (callee: Callee, isWrite: boolean) => Values | null,
): void {
  const host = Reflect.getOwnPropertyDescriptor(owner, key);
  const state = { value: host?.value as unknown };
  const get = (): unknown => {
    const active = findOwner(get, false);
    if (active !== null) return active[key];
    // A lazy getter of Node.js would replace this accessor with its value.
    if (host?.get !== undefined && state.value === undefined) {
      state.value = host.get.call(owner);
      Reflect.defineProperty(owner, key, { get, set });
    }
    return state.value;
  };
  const set = (value: unknown): void => {
    const active = findOwner(set, true);
    if (active === null) state.value = value;
    else active[key] = value;
  };
  replacements.define(owner, key, { get, set });
}

/** Makes a global that a process has assigned readable as a bare identifier. */
export function redirectAssigned(replacements: Replacements, name: string): void {
  if (REDIRECTED.includes(name)) return;
  const isShared = SHARED_GLOBALS.includes(name);
  const shared = isShared ? (Reflect.get(serviceGlobal, name) as unknown) : undefined;
  redirect(replacements, serviceGlobal, name, (callee, isWrite) => {
    const globals = AmbientGuard.programGlobals as Values | null;
    if (globals === null || isWrite) return globals;
    if (!isShared) return hasOwn(globals, name) ? globals : null;
    // The simulator also runs while a process is active, and needs the original.
    return globals[name] === shared ? null : findGlobals(callee, isServiceCode);
  });
}

export function redirectHost(replacements: Replacements): void {
  redirectConsoleAssert(replacements);
  for (const name of REDIRECTED)
    redirect(replacements, serviceGlobal, name, (callee) => findGlobals(callee, isServiceCode));
  redirectHostProcess(replacements);
  const { prototype } = serviceGlobal.Event;
  const timeStamp = Reflect.getOwnPropertyDescriptor(prototype, 'timeStamp')!;
  replacements.define(prototype, 'timeStamp', {
    get(): unknown {
      const active = AmbientGuard.programGlobals as typeof globalThis | null;
      return active === null ? timeStamp.get!.call(this) : active.performance.now();
    },
  });
}

/** Clients and invariants in the simulation's own file have the host's `console`. */
function redirectConsoleAssert(replacements: Replacements): void {
  const { console: host } = serviceGlobal;
  const assertOnHost = host.assert.bind(host);
  replacements.setValue(host, 'assert', (...args: Parameters<Console['assert']>) => {
    const active = AmbientGuard.programGlobals as typeof globalThis | null;
    if (active === null) assertOnHost(...args);
    else active.console.assert(...args);
  });
}

const hostProcess = serviceGlobal.process;
/** The promises that got a handler after their rejection was reported as unhandled. */
export const handledLate: WeakSet<object> = new WeakSet();

/**
 * Redirects the properties that `util.parseArgs`, color detection and listener
 * warnings read.
 */
function redirectHostProcess(replacements: Replacements): void {
  const findProcess = (callee: Callee): Values | null =>
    (findGlobals(callee, isNodeModule)?.['process'] as Values | undefined) ?? null;
  for (const key of ['env', 'argv', 'execArgv'])
    redirect(replacements, hostProcess, key, findProcess);
  const emitOnHost = Reflect.get(hostProcess, 'emitWarning') as (...args: unknown[]) => void;
  const emitWarning = (...args: unknown[]): void => {
    const active = findProcess(emitWarning) as { emitWarning(...args: unknown[]): void } | null;
    const [warning, options] = args as [{ name?: string }, { type?: string }?];
    if (active === null) emitOnHost.apply(hostProcess, args);
    else if (!HOST_WARNINGS.includes(options?.type ?? options ?? warning.name))
      active.emitWarning(...args);
  };
  replacements.setValue(hostProcess, 'emitWarning', emitWarning);
  const forwardHandled = (promise: Promise<unknown>): void => {
    handledLate.add(promise);
    (AmbientGuard.programGlobals as typeof globalThis | null)?.process.emit(
      'rejectionHandled',
      promise,
    );
  };
  hostProcess.on('rejectionHandled', forwardHandled);
  replacements.onUndo(() => hostProcess.off('rejectionHandled', forwardHandled));
}
