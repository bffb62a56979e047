import vm from 'node:vm';

import { copyBuiltIn } from '../built-ins/with-overrides.ts';
import { markServiceScript } from '../modules/service-script.ts';
import { refuseInContext } from '../members/shared-members.ts';
import type { Boundary } from './boundary.ts';
import { pinDefaultLocale } from '../../../sim/index.ts';
import { Replacements } from '../../../util/index.ts';
import { serviceGlobal } from './service-global.ts';
import { blockNames, variableNames } from '../modules/syntax/declared-names.ts';
import { parseProgram } from '../modules/syntax/parse.ts';
import { redirectDateClass } from '../globals/local-time.ts';

type Options = (vm.RunningCodeInNewContextOptions & vm.CreateContextOptions) | string | undefined;

/**
 * Runs in each new context. It wraps the context's `Date` instead of replacing it, so that
 * `instanceof` still works there.
 */
const PRELUDE = new vm.Script(
  `(own) => {
    const define = (owner, name, value) =>
      Object.defineProperty(owner, name, { value, writable: true, configurable: true });
    const ContextDate = Date;
    const now = () => own.Date.now();
    const SimulatedDate = new Proxy(ContextDate, {
      apply: () => new ContextDate(now()).toString(),
      construct: (_, args, target) =>
        Reflect.construct(ContextDate, [new own.Date(...args).getTime()], target),
    });
    define(ContextDate, 'now', now);
    define(ContextDate.prototype, 'constructor', SimulatedDate);
    define(globalThis, 'Date', SimulatedDate);
    define(Math, 'random', own.Math.random);
    for (const name of ['Atomics', 'WeakRef', 'FinalizationRegistry', 'Temporal', 'WebAssembly'])
      if (name in globalThis) define(globalThis, name, own[name]);
    define(Intl, 'DateTimeFormat', own.Intl.DateTimeFormat);
    return globalThis;
  }`,
  { filename: 'splitbrain:vm' },
);
/** The prelude needs the context's own values under these names. */
const PRELUDE_NAMES: readonly string[] = [
  'Object',
  'Reflect',
  'Proxy',
  'Date',
  'Math',
  'Intl',
  'globalThis',
  'Atomics',
  'WeakRef',
  'FinalizationRegistry',
  'Temporal',
  'WebAssembly',
];

export interface VmDeps {
  readonly boundary: Boundary;
  /** The global object of the process. */
  readonly globals: () => object;
  /** Whether the process has asked V8 to give new contexts a `gc` function. */
  readonly exposesGc: () => boolean;
  readonly onLoad: () => void;
}

/** Creates the `node:vm` module of one process. New contexts use the process's clock and RNG. */
export function createVmModule({ boundary, globals, exposesGc, onLoad }: VmDeps): object {
  const createContext = (sandbox: vm.Context = {}, options?: vm.CreateContextOptions): object => {
    if (typeof sandbox === 'object' && vm.isContext(sandbox)) return sandbox;
    const context = vm.createContext(sandbox, withoutHostLoader(options));
    // Properties of the sandbox hide the context's globals, so they are removed for the prelude.
    const hidden = new Replacements();
    for (const name of PRELUDE_NAMES) {
      const property = context === sandbox && Object.getOwnPropertyDescriptor(sandbox, name);
      if (!property || !Reflect.deleteProperty(sandbox, name)) continue;
      hidden.onUndo(() => Reflect.defineProperty(sandbox, name, property));
    }
    const prepare = PRELUDE.runInContext(context) as (own: object) => typeof globalThis;
    const global = prepare(globals());
    pinDefaultLocale(new Replacements(), global);
    redirectDateClass(new Replacements(), global.Date);
    refuseInContext(global, boundary);
    hidden.undo();
    if (exposesGc()) Reflect.defineProperty(context, 'gc', { value: () => undefined });
    return context;
  };
  const contextFor = (sandbox: vm.Context | undefined, options: Options): vm.Context => {
    const contextOptions = typeof options === 'object' ? options : {};
    return createContext(sandbox, {
      codeGeneration: contextOptions.contextCodeGeneration,
      microtaskMode: contextOptions.microtaskMode,
    });
  };

  class Script extends vm.Script {
    readonly #code: string;
    readonly #filename: string;

    constructor(code: string, options?: vm.ScriptOptions | string) {
      super(code, withoutHostLoader(options));
      this.#code = code;
      this.#filename =
        (typeof options === 'string' ? options : options?.filename) ?? 'evalmachine.<anonymous>';
    }

    override runInNewContext(sandbox?: vm.Context, options?: Options): unknown {
      return this.runInContext(contextFor(sandbox, options), runOptions(options));
    }

    override runInThisContext(options?: vm.RunningScriptOptions): unknown {
      markServiceScript(this.#filename);
      onLoad();
      const names = findGlobalDeclarations(this.#code);
      if (names.length === 0) return super.runInThisContext(options);
      // A script's declarations could never be removed from the shared context, but properties can.
      const publish = `var {} = Object.assign(this, { ${names.join()} });`;
      return serviceGlobal.eval(`${this.#code}\n;${publish}\n//# sourceURL=${this.#filename}`);
    }
  }

  return copyBuiltIn('vm', vm, {
    Script,
    createContext,
    createScript: (code: string, options?: vm.ScriptOptions) => new Script(code, options),
    runInContext: (code: string, context: vm.Context, options?: Options): unknown =>
      new Script(code, options).runInContext(context, runOptions(options)),
    runInNewContext: (code: string, sandbox?: vm.Context, options?: Options): unknown =>
      new Script(code, options).runInNewContext(sandbox, options),
    runInThisContext: (code: string, options?: Options): unknown =>
      new Script(code, options).runInThisContext(runOptions(options)),
    compileFunction: (code: string, parameters?: string[], options?: vm.CompileFunctionOptions) => {
      markServiceScript(options?.filename ?? '');
      return vm.compileFunction(code, parameters, withoutHostLoader(options));
    },
  });
}

function runOptions(options: Options): vm.RunningScriptOptions | undefined {
  return typeof options === 'string' ? undefined : options;
}

/** With the host's loader, `import()` would return the host's modules. */
function withoutHostLoader<T>(options: T): T {
  const { importModuleDynamically } = Object(options) as { importModuleDynamically?: unknown };
  if (typeof importModuleDynamically !== 'symbol') return options;
  return { ...options, importModuleDynamically: undefined };
}

/** The names that a script declares at its top level. */
function findGlobalDeclarations(script: string): string[] {
  try {
    const { body } = parseProgram(script, '', 'script');
    return [...new Set([...blockNames(body), ...body.flatMap((node) => variableNames(node))])];
  } catch {
    return []; // V8 accepted syntax that the parser does not know yet.
  }
}
