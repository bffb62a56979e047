import { isStdio } from '../host/index.ts';

type AnyFunction = (this: unknown, ...args: unknown[]) => unknown;
type Exports = Record<string, unknown>;

/**
 * Timer and randomness functions of built-in modules. `globals.ts` lists the equivalent globals.
 */
const IMPORTED: readonly (readonly [module: string, names: readonly string[]])[] = [
  ['node:timers', ['setTimeout', 'setInterval', 'setImmediate']],
  ['node:timers/promises', ['setTimeout', 'setInterval', 'setImmediate']],
  [
    'node:crypto',
    [
      'randomBytes',
      'randomFill',
      'randomFillSync',
      'randomInt',
      'randomUUID',
      'getRandomValues',
      'pseudoRandomBytes',
      'prng',
      'rng',
      'generateKeySync',
      'generateKeyPairSync',
      'generatePrimeSync',
    ],
  ],
];
/**
 * The callers that may use a function during a run. `host` exempts Node.js itself and stack trace
 * formatting.
 */
type Exemption = 'none' | 'host';
export type AccessCheck = (label: string, callee: AnyFunction, exemption: Exemption) => void;

/**
 * Functions that reach real files, servers, DNS or processes. Null means every function of the
 * module.
 */
const IO_FUNCTIONS: readonly (readonly [module: string, names: readonly string[] | null])[] = [
  ['node:fs', null],
  ['node:fs/promises', null],
  ['node:dns', null],
  ['node:dns/promises', null],
  ['node:child_process', null],
  ['node:net', ['connect', 'createConnection']],
  ['node:tls', ['connect']],
  ['node:http', ['get', 'request']],
  ['node:https', ['get', 'request']],
  ['node:http2', ['connect']],
  ['node:dgram', ['createSocket']],
  [
    'node:os',
    [
      'hostname',
      'uptime',
      'loadavg',
      'freemem',
      'totalmem',
      'cpus',
      'availableParallelism',
      'networkInterfaces',
      'userInfo',
      'homedir',
      'tmpdir',
      'getPriority',
      'setPriority',
    ],
  ],
];
/** Classes whose constructors start real I/O. */
const IO_CLASSES: readonly (readonly [module: string, names: readonly string[]])[] = [
  ['node:fs', ['ReadStream', 'WriteStream', 'FileReadStream', 'FileWriteStream']],
  ['node:worker_threads', ['Worker', 'MessageChannel', 'BroadcastChannel']],
  ['node:dgram', ['Socket']],
];
/**
 * Methods that start real I/O. Guarding them also covers objects that were created before the run.
 */
const IO_METHODS: readonly (readonly [module: string, owner: string, names: RegExp])[] = [
  ['node:net', 'Socket', /^(?:connect|write|end)$/],
  ['node:net', 'Server', /^listen$/],
  ['node:dgram', 'Socket', /^(?:bind|connect|send|sendto)$/],
  ['node:dns', 'Resolver', /^(?:resolve|reverse)/],
  ['node:dns/promises', 'Resolver', /^(?:resolve|reverse)/],
  ['node:child_process', 'ChildProcess', /^spawn$/],
  ['node:worker_threads', 'Worker', /^postMessage$/],
];

/**
 * For `process`, only the named ES module exports are wrapped. The object itself is unchanged
 * between runs.
 */
const PROCESS_FUNCTIONS: readonly string[] = [
  'hrtime',
  'uptime',
  'nextTick',
  'memoryUsage',
  'cpuUsage',
  'resourceUsage',
];

/** Holds the access check of the active run, or null between runs. */
export interface ModuleGuard {
  ask: AccessCheck | null;
}
/**
 * Built-in modules are shared by the whole process, which may load several copies of this library
 * (ESM and CommonJS, or one per test file). The first copy wraps the functions, and all copies
 * share its check through this key.
 */
const GUARDING = Symbol.for('splitbrain.guarding');

/**
 * Wraps the functions of built-in modules, once per process. Patching globals is not enough,
 * because `import { randomUUID } from 'node:crypto'` binds the function directly. Each wrapper
 * first calls `ask` on the returned object, which throws unless the caller is exempt. Functions
 * that `require` returned earlier cannot be wrapped.
 */
export function guardModules(): ModuleGuard {
  const moduleGuard: ModuleGuard = { ask: null };
  // Browsers have no built-in modules.
  const host = globalThis as {
    process?: { getBuiltinModule?: (id: string) => Exports | undefined };
  };
  const load = host.process?.getBuiltinModule;
  const modules = load?.('node:module') as
    | { syncBuiltinESMExports: () => void; [GUARDING]?: ModuleGuard }
    | undefined;
  if (load === undefined || modules === undefined) return moduleGuard;
  if (modules[GUARDING] !== undefined) return modules[GUARDING];
  Object.defineProperty(modules, GUARDING, { value: moduleGuard });
  const ask: AccessCheck = (label, callee, exemption) =>
    moduleGuard.ask?.(label, callee, exemption);
  const wrap = (
    owner: Exports,
    label: string,
    name: string,
    exemption: Exemption = 'none',
  ): AnyFunction | null => {
    const original = owner[name];
    if (typeof original !== 'function') return null;
    const wrapper: AnyFunction = function (...args) {
      if (!isStdio(this)) ask(label, wrapper, exemption);
      return Reflect.apply(original, this, args);
    };
    // Preserve properties such as `promisify.custom`, `hrtime.bigint`, `name` and `length`.
    Object.defineProperties(wrapper, Object.getOwnPropertyDescriptors(original));
    // `hrtime.bigint()` and `memoryUsage.rss()` do not call the outer function, so they need their
    // own wrappers.
    for (const part of ['bigint', 'rss']) {
      const inner = (original as unknown as Exports)[part];
      if (typeof inner !== 'function') continue;
      const guardedPart: AnyFunction = (...args) => {
        ask(`${label}.${part}`, guardedPart, exemption);
        return Reflect.apply(inner as AnyFunction, original, args);
      };
      Object.defineProperty(wrapper, part, { value: guardedPart });
    }
    return wrapper;
  };
  for (const [module, names] of IMPORTED) {
    const owner = load(module);
    if (owner === undefined) continue;
    for (const name of names) {
      const wrapper = wrap(owner, `${module.slice('node:'.length)}.${name}`, name);
      if (wrapper !== null) replaceExport(owner, name, wrapper);
    }
  }
  for (const [module, names] of IO_FUNCTIONS) {
    const owner = load(module);
    if (owner === undefined) continue;
    const label = module.slice('node:'.length);
    // Skip classes, whose names start with a capital letter. Those that start I/O are guarded
    // below.
    for (const name of names ?? Object.keys(owner).filter((key) => /^[a-z]/.test(key))) {
      const wrapper = wrap(owner, `${label}.${name}`, name, 'host');
      if (wrapper !== null) replaceExport(owner, name, wrapper);
    }
  }
  for (const [module, type, names] of IO_METHODS) {
    const owner = load(module) as Readonly<Record<string, { prototype: Exports }>> | undefined;
    const prototype = owner?.[type]?.prototype;
    if (prototype === undefined) continue;
    // A socket inherits `write` from all streams, so the wrapper goes on the socket's own
    // prototype.
    const all = new Set([...Object.getOwnPropertyNames(prototype), 'write']);
    for (const name of [...all].filter((key) => names.test(key))) {
      const wrapper = wrap(prototype, `${module.slice('node:'.length)}.${type}.${name}`, name);
      if (wrapper !== null) replaceExport(prototype, name, wrapper);
    }
  }
  for (const [module, names] of IO_CLASSES) {
    const owner = load(module);
    for (const name of names) {
      const original = owner?.[name];
      if (owner === undefined || typeof original !== 'function') continue;
      const label = `${module.slice('node:'.length)}.${name}`;
      const construct = (type: AnyFunction, args: unknown[], target: unknown): object => {
        ask(label, construct as unknown as AnyFunction, 'host');
        return Reflect.construct(type, args, target as AnyFunction) as object;
      };
      const apply = (type: AnyFunction, self: unknown, args: unknown[]): unknown => {
        ask(label, apply as unknown as AnyFunction, 'host');
        return Reflect.apply(type, self, args);
      };
      replaceExport(owner, name, new Proxy(original as AnyFunction, { construct, apply }));
    }
  }
  const timers = load('node:timers/promises') as { scheduler?: Exports } | undefined;
  for (const name of ['wait', 'yield']) {
    const scheduler = timers?.scheduler;
    const wrapper = scheduler && wrap(scheduler, `timers/promises.scheduler.${name}`, name);
    if (scheduler !== undefined && wrapper) replaceExport(scheduler, name, wrapper);
  }
  const owner = process as unknown as Exports;
  const sync = modules.syncBuiltinESMExports;
  // Only the imports of `node:process` keep the wrappers, so every later sync must add them again.
  modules.syncBuiltinESMExports = () => {
    const originals = PROCESS_FUNCTIONS.map((name) => [name, owner[name]] as const);
    for (const name of PROCESS_FUNCTIONS) owner[name] = wrap(owner, `process.${name}`, name);
    sync();
    for (const [name, original] of originals) owner[name] = original;
  };
  modules.syncBuiltinESMExports();
  return moduleGuard;
}

/** Replaces an export with `defineProperty`, because some exports are getters. */
function replaceExport(owner: Exports, name: string, value: unknown): void {
  const descriptor = Object.getOwnPropertyDescriptor(owner, name);
  if (descriptor?.configurable === false) return;
  Object.defineProperty(owner, name, {
    value,
    configurable: true,
    writable: true,
    enumerable: descriptor?.enumerable ?? true,
  });
}
