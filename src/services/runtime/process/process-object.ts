// Overview: The `process` object of a simulated process: its environment, signals, warnings,
// uncaught exceptions and exit.

import { EventEmitter } from 'node:events';
import type * as nodeFs from 'node:fs';
import type nodeModule from 'node:module';
import { isBuiltin } from 'node:module';
import { resolve } from 'node:path/posix';
import { Readable, Writable } from 'node:stream';
import { format, parseEnv } from 'node:util';

import {
  createNodeError,
  parseFileMode,
  validate,
  type LibraryModules,
} from '../../node-internals/index.ts';
import { ENVIRONMENTS } from '../globals/message-clone.ts';
import type { Clocks } from '../globals/clocks.ts';
import { ExceptionCapture } from './exception-capture.ts';
import { definePlatform } from './platform.ts';
import { RELEASE_PROPERTIES, createSystemInfo } from './system-info.ts';
import { rejectUncatchableSignal, SIGNALS } from './signals.ts';

/** The names that `process.binding()` accepts in Node.js (DEP0111). */
const NAMES = new Set(
  (
    'async_wrap buffer cares_wrap config constants contextify crypto fs fs_event_wrap icu inspector ' +
    'js_stream os pipe_wrap process_wrap signal_wrap spawn_sync stream_wrap tcp_wrap tls_wrap ' +
    'tty_wrap udp_wrap url util uv v8 zlib'
  ).split(' '),
);

interface Warning extends Error {
  readonly code?: string;
  readonly detail?: unknown;
}

export interface ProcessStart {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
}

export interface ProcessDeps {
  readonly clocks: Clocks;
  readonly pid: number;
  readonly nextTick: typeof process.nextTick;
  readonly loadAddOn: (file: string) => unknown;
  readonly print: (descriptor: number, bytes: Uint8Array) => void;
  /** Ends the process. */
  exit(code?: number): never;
  signal(name: string): void;
  /** Records an unsupported feature, and returns the error to throw. */
  reject(feature: string, advice: string): Error;
  builtIn(name: string): unknown;
  readonly library: () => LibraryModules;
  /** The entry module, if it is CommonJS. */
  readonly getMainModule: () => unknown;
}

const NS = 1_000n;

export interface ProcessObject {
  /**
   * The simulated `process` global. It takes from the host only what is common to all processes of
   * this Node.js release.
   */
  readonly process: NodeJS.Process;
  readonly capture: ExceptionCapture;
  /**
   * Returns a function that restores the initial state, so that packages that hold a reference see
   * a newly started process.
   */
  readonly save: () => () => void;
}

export function createProcessObject(start: ProcessStart, deps: ProcessDeps): ProcessObject {
  const { clocks } = deps;
  const first = { cwd: start.cwd, umask: 0o022 };
  const capture = new ExceptionCapture();
  const fs = (): typeof nodeFs => deps.builtIn('fs') as typeof nodeFs;
  const module = (): typeof nodeModule => deps.builtIn('module') as typeof nodeModule;
  const state = { ...first };
  const env: Record<string, string> = { ...start.env };
  clocks.setTimeZone(env['TZ'] ?? '');
  const hrtime = (from?: readonly [number, number]): [number, number] => {
    const us = clocks.monotonicUs;
    const [seconds, nanos] = [Math.floor(us / 1e6), (us % 1e6) * 1e3];
    if (from === undefined) return [seconds, nanos];
    validate('Array', from, 'time');
    const { length } = from as readonly number[];
    if (length !== 2) throw createNodeError('ERR_OUT_OF_RANGE', 'time', 2, length);
    const since = (seconds - from[0]) * 1e9 + nanos - from[1];
    return [Math.floor(since / 1e9), ((since % 1e9) + 1e9) % 1e9];
  };
  const self = Object.create(Object.getPrototypeOf(process) as object) as NodeJS.Process;
  Reflect.apply(EventEmitter, self, []);
  const members: Record<string, unknown> = {
    ...createSystemInfo(clocks),
    env: createEnv(env, clocks),
    argv: [...start.argv],
    pid: deps.pid,
    nextTick: deps.nextTick,
    dlopen: (module: { exports: unknown }, file: string) => {
      module.exports = deps.loadAddOn(resolve(state.cwd, file));
    },
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(clocks.monotonicUs) * NS }),
    uptime: () => clocks.uptimeUs / 1e6,
    cwd: () => state.cwd,
    chdir: (folder: string) => {
      validate('String', folder, 'directory');
      const path = resolve(state.cwd, folder);
      // The trailing slash makes it fail for a file.
      fs().statSync(`${path}/`);
      state.cwd = path;
    },
    umask: (mask?: number | string) => {
      const before = state.umask;
      if (mask !== undefined) state.umask = parseFileMode(mask, 'mask') & 0o777;
      return before;
    },
    emitWarning: (...args: unknown[]) => {
      (deps.library().loadPart('warning')['emitWarning'] as (...all: unknown[]) => void)(...args);
    },
    exit: (code?: number) => deps.exit(code),
    reallyExit: (code?: number) => deps.exit(code),
    abort: () => {
      deps.signal('SIGABRT');
    },
    kill: (pid: unknown, signal: string | number = 'SIGTERM') => {
      // eslint-disable-next-line eqeqeq -- Node.js accepts a string of digits
      if (pid != (Number(pid) | 0))
        throw createNodeError('ERR_INVALID_ARG_TYPE', 'pid', 'number', pid);
      if (signal !== 0) getSignalName(signal);
      if (Number(pid) !== deps.pid)
        throw Object.assign(new Error('kill ESRCH'), { code: 'ESRCH', errno: -3, syscall: 'kill' });
      if (signal !== 0) deps.signal(getSignalName(signal));
      return true;
    },
    getBuiltinModule: (name: string) => {
      validate('String', name, 'id');
      const bare = name.replace(/^node:/, '');
      return isBuiltin(name) ? deps.builtIn(bare) : undefined;
    },
    binding: (name: string) =>
      getLegacyBinding(name, (one) => deps.library().binding(one), deps.reject.bind(deps)),
    ...capture.api,
    loadEnvFile: (path?: nodeFs.PathLike | null) => {
      // `readFileSync` would take a number for a descriptor.
      if (path != null && typeof path !== 'object') validate('String', path, 'path');
      for (const [name, value] of Object.entries(
        parseEnv(fs().readFileSync(path ?? '.env', 'utf8')),
      ))
        self.env[name] ??= value as string;
    },
    ref: createRefCaller('ref'),
    unref: createRefCaller('unref'),
    domain: null,
    _exiting: false,
    _preload_modules: [],
    openStdin: () => self.stdin.resume(),
    _rawDebug: (...variables: unknown[]) => {
      deps.print(2, Buffer.from(`${format(...variables)}\n`));
    },
    setSourceMapsEnabled: (isEnabled: unknown) => {
      module().setSourceMapsSupport(isEnabled as boolean, {
        nodeModules: true,
        generatedCode: true,
      });
    },
    getActiveResourcesInfo: () => {
      const { loop, timers } = deps.library();
      return [...loop.listHandleKinds(), ...timers.listKinds()];
    },
    stdout: outputStream(1, deps),
    stderr: outputStream(2, deps),
  };
  for (const name of RELEASE_PROPERTIES) members[name] = process[name];
  // Packages such as @fastify/autoload load .ts files only if the runtime says that it can.
  if (/\.[cm]?tsx?$/.test(start.argv[1] ?? ''))
    members['features'] = { ...process.features, typescript: 'transform' };
  Object.assign(self, members);
  Object.defineProperty(self, Symbol.toStringTag, { value: 'process', writable: true });
  defineExitCode(self);
  definePlatform(self);
  Object.defineProperty(self, 'stdin', { get: lazily(createEmptyStdin), configurable: true });
  Object.defineProperty(self, 'allowedNodeEnvironmentFlags', {
    get: () => process.allowedNodeEnvironmentFlags,
    enumerable: true,
    configurable: true,
  });
  Object.defineProperties(self, {
    sourceMapsEnabled: {
      get: () => module().getSourceMapsSupport().enabled,
      enumerable: true,
      configurable: true,
    },
    mainModule: {
      get: deps.getMainModule,
      set: (value: unknown) => {
        Object.defineProperty(self, 'mainModule', { value, writable: true });
      },
      configurable: true,
    },
  });
  const createFinalization = (): unknown =>
    (deps.library().loadPart('finalization')['createFinalization'] as () => unknown)();
  let getFinalization = lazily(createFinalization);
  Object.defineProperty(self, 'finalization', {
    get: () => getFinalization(),
    enumerable: true,
    configurable: true,
  });
  const onWarning = (warning: unknown): void => {
    if (isPrinted(warning, self)) deps.print(2, Buffer.from(formatWarning(warning, self.pid)));
  };
  const addOwnListeners = (): void => {
    self.on('warning', onWarning).on('newListener', rejectUncatchableSignal);
  };
  addOwnListeners();
  const reset = (properties: PropertyDescriptorMap): void => {
    for (const key of Reflect.ownKeys(self))
      if (!(key in properties)) Reflect.deleteProperty(self, key);
    Object.defineProperties(self, { ...properties, _events: { value: undefined, writable: true } });
    Reflect.apply(EventEmitter, self, []);
    addOwnListeners();
    getFinalization = lazily(createFinalization);
    self.exitCode = undefined;
    self.argv.splice(0, Infinity, ...start.argv);
    for (const name of Object.keys(env)) Reflect.deleteProperty(env, name);
    Object.assign(env, start.env);
    clocks.setTimeZone(env['TZ'] ?? '');
    Object.assign(state, first);
    capture.reset();
  };
  const save = (): (() => void) => reset.bind(null, Object.getOwnPropertyDescriptors(self));
  return { process: self, capture, save };
}

function createRefCaller(name: 'ref' | 'unref'): (target?: Record<PropertyKey, unknown>) => void {
  return (target) => {
    const method = target?.[Symbol.for(`nodejs.${name}`)] ?? target?.[name];
    if (typeof method === 'function') method.call(target);
  };
}

/** Creates `process.env`, which converts assigned values to strings, as in Node.js. */
function createEnv(variables: Record<string, string>, clocks: Clocks): Record<string, string> {
  const set = (target: object, name: string | symbol, value: unknown): boolean => {
    if (typeof name === 'symbol' || typeof value === 'symbol')
      throw new TypeError('Cannot convert a Symbol value to a string');
    if (name === 'TZ') clocks.setTimeZone(String(value));
    return name === '' || Reflect.set(target, name, String(value));
  };
  const env = new Proxy<Record<string, string>>(variables, {
    set,
    defineProperty: (target, name, property) => {
      if ('get' in property || 'set' in property)
        throw Object.assign(
          new TypeError("'process.env' does not accept an accessor(getter/setter) descriptor"),
          { code: 'ERR_INVALID_OBJECT_DEFINE_PROPERTY' },
        );
      return set(target, name, property.value);
    },
    deleteProperty: (target, name) => {
      if (name === 'TZ') clocks.setTimeZone('');
      return Reflect.deleteProperty(target, name);
    },
  });
  ENVIRONMENTS.add(env);
  return env;
}

/** As in Node.js, `exitCode` accepts integers and strings that contain an integer. */
function defineExitCode(self: object): void {
  const state: { code: unknown } = { code: undefined };
  const set = (code: unknown): void => {
    const number = typeof code === 'string' && code !== '' ? Number(code) : code;
    if (code != null) validate('Integer', Number.isNaN(number) ? code : number, 'code');
    state.code = number ?? undefined;
  };
  Object.defineProperty(self, 'exitCode', { get: () => state.code, set, enumerable: true });
}

/** Converts `process.exitCode` to the 8-bit exit status. */
export function toExitStatus(code: unknown): number {
  return Number(code ?? 0) & 0xff;
}

export function getSignalName(signal: string | number): string {
  const found = Object.entries(SIGNALS).find(([name, number]) => [name, number].includes(signal));
  if (found !== undefined) return found[0];
  throw createNodeError('ERR_UNKNOWN_SIGNAL', signal);
}

function lazily<T>(make: () => T): () => T {
  const cache: { value?: T } = {};
  return () => (cache.value ??= make());
}

/** Creates an empty stdin. */
function createEmptyStdin(): Readable {
  return Object.assign(Readable.from([]), { fd: 0 });
}

/** Creates a stream that behaves like a pipe without backpressure. */
function outputStream(descriptor: number, { print }: ProcessDeps): Writable {
  const stream = new Writable({
    decodeStrings: true,
    write: (chunk: Buffer, _encoding, done) => {
      print(descriptor, chunk);
      done();
    },
  });
  return Object.assign(stream, { fd: descriptor, isTTY: undefined, columns: undefined });
}

function isPrinted(warning: unknown, self: NodeJS.Process): warning is Warning {
  const { noDeprecation } = self;
  if (Reflect.get(self, 'noProcessWarnings') === true) return false;
  return Error.isError(warning) && !(warning.name === 'DeprecationWarning' && noDeprecation);
}

function formatWarning({ code, name, message, detail }: Warning, pid: number): string {
  const label = code === undefined ? '' : `[${code}] `;
  return `(node:${pid}) ${label}${name}: ${message}\n${typeof detail === 'string' ? `${detail}\n` : ''}`;
}

/**
 * Implements `process.binding()`. Older packages read a binding when they load and rarely use it,
 * so the members of one that is not simulated are rejected only when they are called.
 */
function getLegacyBinding(
  name: string,
  getSimulated: (name: string) => unknown,
  reject: (feature: string, advice: string) => Error,
): unknown {
  try {
    return getSimulated(name);
  } catch (error) {
    if (!NAMES.has(name)) throw error;
  }
  const get = (_target: object, member: string | symbol): unknown =>
    function unsupported(): never {
      throw reject(
        `process.binding('${name}').${String(member)}`,
        'Use the public Node.js module.',
      );
    };
  return new Proxy({}, { get });
}
