import { isHostWork, isImport, packageAbove, type Callee } from './callers.ts';
import { DateGuard } from './date.ts';
import { hostGlobals, type OwnOf, type Violate } from './globals.ts';
import { guardedModules, type Ask, type Guarding } from './modules.ts';
import type { GuardedProperty } from './property.ts';
import { hostWorkHook } from './resources.ts';

/** Packages with the same functions as a native one. */
const IN_JAVASCRIPT: Readonly<Record<string, string>> = { bcrypt: 'bcryptjs' };

/**
 * Thrown when simulated code uses the real clock, randomness or I/O. Such a run could not be
 * reproduced. The command line exits with code 3.
 */
export class AmbientAccessError extends Error {
  readonly api: string;

  /** `module`: the installed package that began it. */
  constructor(api: string, module: string | null = null) {
    super(`${api} used in simulated code: the run would not repeat. ${adviceFor(api, module)}`);
    this.name = 'AmbientAccessError';
    this.api = api;
  }
}

function adviceFor(api: string, module: string | null): string {
  const service = AmbientGuard.programName;
  if (/^work of the host/.test(api) && service !== null) {
    const [of, inPlace] = module === null ? ['', ''] : [` of ${module}`, ` in place of ${module}`];
    const example = IN_JAVASCRIPT[module ?? ''];
    const such = example === undefined ? '' : `, such as ${example}`;
    return `${service} waits here for a thread of the host, as native add-ons have them: call the synchronous functions${of}, or use a package in plain JavaScript${inPlace}${such}.`;
  }
  if (api === 'import()') return 'Import the module at the top of the file instead.';
  if (/^(?:WeakRef|FinalizationRegistry)/.test(api))
    return 'It depends on when memory is cleared: keep the object itself instead.';
  return `Use the node's env instead (${replacementFor(api)}).`;
}

function replacementFor(api: string): string {
  if (/^work of the host/.test(api)) return 'env.sleepAsync, env.callAsync, env.disk';
  if (/random|crypto/i.test(api)) return 'env.random(purpose)';
  if (/Timeout|Interval|Immediate|microtask|nextTick|scheduler|Atomics/i.test(api))
    return 'env.setTimer, env.sleep';
  if (/^(?:process\.send|fetch|WebSocket|EventSource|net|tls|https?|http2|dgram|dns)\b/.test(api))
    return 'env.send, env.call';
  if (/hostname|pid$/.test(api)) return 'env.name, env.id';
  if (/^os\b|Usage$/.test(api)) return 'a number that the node is made with';
  if (/^fs\b/.test(api)) return 'env.disk; read what the node needs before the run';
  if (/^(?:child_process|worker_threads)\b|Channel$/.test(api)) return 'another node, and env.call';
  return 'env.wallUs(), env.monotonicUs()';
}

/**
 * While installed, ambient time, chance and timers throw {@link AmbientAccessError} instead of answering. The first
 * access is also kept, so that code which swallows the exception cannot hide it. One installation a run; a run inside
 * another only takes over the blame. The price is paid once a run, not once an event.
 */
export class AmbientGuard {
  /** The first access since the installation. */
  violation: AmbientAccessError | null = null;
  readonly #needsModules: boolean;
  #outer: AmbientGuard | null = null;
  #isInstalled = false;
  /** The guard of the innermost run under way. */
  static #standing: AmbientGuard | null = null;
  /** What guards put in place of the host's own, made for the first and used by all. */
  static #globals: readonly GuardedProperty[] | null = null;
  static #dates: DateGuard | null = null;
  static #staysInPlace = false;
  static #modules: Guarding | null = null;
  /** Of a run of another copy of this library, within which ours goes on. */
  static #otherAsk: Ask | null = null;
  /** Of the program that acts now, if it brings a world of its own in place of the host's. */
  static #ownGlobals: object | null = null;
  /** By their globals. */
  static readonly #programNames = new WeakMap<object, string>();
  /** Undefined: not asked for yet. */
  static #hook: ReturnType<typeof hostWorkHook> | undefined;

  /**
   * `needsModules` false: the code of the run imports none of Node's modules, and so can hand no work to the host. To load them all, so
   * as to guard them, takes a tenth of a short command; those that are guarded already stay so.
   */
  constructor(needsModules = true) {
    this.#needsModules = needsModules;
  }

  /** To be called before people's code is loaded: what it takes out of a module with `require` is guarded only from now on. */
  static prepare(): void {
    if (AmbientGuard.#modules !== null) return;
    AmbientGuard.#modules = guardedModules();
    if (AmbientGuard.#standing !== null) AmbientGuard.#askInModules();
  }

  /**
   * For threads in which one run follows the other: what stands in for the host's stays there, and answers as the host does until the
   * next run. To put it there and back takes a tenth of the time of a short one.
   */
  static stayInPlace(): void {
    AmbientGuard.#staysInPlace = true;
  }

  /** What the tool itself does on the host during a run, as reading the project's files: no access of simulated code. */
  static asTool<T>(work: () => T): T {
    const modules = AmbientGuard.#modules;
    if (modules === null) return work();
    const { ask } = modules;
    modules.ask = null;
    try {
      return work();
    } finally {
      modules.ask = ask;
    }
  }

  /** What the program with these globals is called in advice. */
  static nameProgram(globals: object, name: string): void {
    AmbientGuard.#programNames.set(globals, name);
  }

  /** Null: who acts now has the host's globals. */
  static get programName(): string | null {
    const globals = AmbientGuard.#ownGlobals;
    return globals === null ? null : (AmbientGuard.#programNames.get(globals) ?? 'A service');
  }

  /** The global object of the program that acts now, if it has one of its own. */
  static get ownGlobals(): object | null {
    return AmbientGuard.#ownGlobals;
  }

  /**
   * While `work` goes on, who reaches past its own globals to the host's (by `new Function`, by a date's constructor) is answered by
   * its own.
   */
  static withOwnGlobals<T>(globals: object, work: () => T): T {
    const before = AmbientGuard.#ownGlobals;
    AmbientGuard.#ownGlobals = globals;
    try {
      return work();
    } finally {
      AmbientGuard.#ownGlobals = before;
    }
  }

  /** What the returned function puts back, when what came after was broken off. */
  static remember(): () => void {
    const globals = AmbientGuard.#ownGlobals;
    const modules = AmbientGuard.#modules;
    const ask = modules?.ask ?? null;
    return () => {
      AmbientGuard.#ownGlobals = globals;
      if (modules !== null) modules.ask = ask;
    };
  }

  static #ownOf(path: readonly string[]): unknown {
    let own: unknown = AmbientGuard.#ownGlobals ?? undefined;
    for (const name of path) own = (own as Record<string, unknown> | undefined)?.[name];
    return own;
  }

  install(): void {
    if (this.#isInstalled) throw new Error('the ambient guard is already installed');
    this.#isInstalled = true;
    this.#outer = AmbientGuard.#standing;
    if (this.#needsModules) AmbientGuard.prepare();
    if (this.#outer === null) AmbientGuard.#guardHost();
    if (this.#needsModules) AmbientGuard.#watchHostWork();
    AmbientGuard.#standing = this;
  }

  uninstall(): void {
    if (!this.#isInstalled) return;
    this.#isInstalled = false;
    AmbientGuard.#standing = this.#outer;
    if (this.#outer === null) AmbientGuard.#putHostBack();
  }

  /** Throws the first access, if there was one. */
  check(): void {
    if (this.violation !== null) throw this.violation;
  }

  static #askInModules(): void {
    const modules = AmbientGuard.#modules;
    if (modules === null) return;
    AmbientGuard.#otherAsk = modules.ask;
    modules.ask = AmbientGuard.#ask;
  }

  static #guardHost(): void {
    AmbientGuard.#askInModules();
    const violate: Violate = (label, callee) => AmbientGuard.#standing!.#violate(label, callee);
    const ownOf: OwnOf = (path) => AmbientGuard.#ownOf(path);
    AmbientGuard.#globals ??= hostGlobals(violate, ownOf);
    for (const property of AmbientGuard.#globals) property.guard();
    if (AmbientGuard.#dates?.isOfHost !== true) AmbientGuard.#dates = new DateGuard(violate, ownOf);
    AmbientGuard.#dates.guard();
  }

  static #watchHostWork(): void {
    // Where nothing could be refused before it began, the run still ends with the line that began it.
    AmbientGuard.#hook ??= hostWorkHook(
      (what, at) => {
        const standing = AmbientGuard.#standing;
        const isTool = AmbientGuard.#modules?.ask === null;
        if (standing !== null && !isTool) standing.violation ??= violationAt(what, at);
      },
      () => AmbientGuard.#ownGlobals !== null,
    );
    AmbientGuard.#hook?.enable();
  }

  static #putHostBack(): void {
    if (AmbientGuard.#modules !== null) AmbientGuard.#modules.ask = AmbientGuard.#otherAsk;
    AmbientGuard.#hook?.disable();
    AmbientGuard.#leave(AmbientGuard.#staysInPlace ? 'rest' : 'putBack');
  }

  static #leave(end: 'rest' | 'putBack'): void {
    AmbientGuard.#dates?.[end]();
    for (const property of AmbientGuard.#globals ?? []) property[end]();
  }

  static readonly #ask: Ask = (label, callee, passes) => {
    // Node's loader reads in the background only what `import()` asks for.
    const loads = label.startsWith('fs/promises.') && isImport(callee);
    if (!loads && passes === 'host' && isHostWork(callee)) return;
    AmbientGuard.#standing!.#violate(loads ? 'import()' : label, callee);
  };

  #violate(label: string, callee: Callee): never {
    const error = violationAt(label, callee);
    this.violation ??= error;
    throw error;
  }
}

/** More frames than usual: between the access and the program's line there may be many of Node's own. */
const FRAMES = 40;

function violationAt(label: string, callee: Callee): AmbientAccessError {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = Math.max(FRAMES, stackTraceLimit);
  const error = new AmbientAccessError(label, packageAbove(callee));
  Error.captureStackTrace(error, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}
