// Overview: The exports of `node:module` beyond the CommonJS loader. Each one acts on the simulated
// process or is refused by name, and so is any export that a later release of Node.js adds.

import { AmbientGuard } from '../../../sim/index.ts';
import { createNodeError, validate } from '../../node-internals/index.ts';
import { findCaller } from '../caller.ts';
import type { Boundary } from '../isolation/boundary.ts';
import { LOADER } from '../members/advice.ts';
import { refuseMembers } from '../members/refuse-members.ts';
import { hostModule, stripTypesOnHost } from './host-loader.ts';
import type { TypeScriptRules } from './loader-interfaces.ts';
import { isTypeScriptLoader } from './typescript/loaders.ts';

/** Hooks that only observe imports, for tracing. */
const TRACING_HOOKS =
  /import-in-the-middle|@opentelemetry\/|@sentry\/|dd-trace|newrelic|elastic-apm-node/;

const noop = (): undefined => undefined;

export interface ModuleExportDeps {
  readonly boundary: Boundary;
  readonly typescript: TypeScriptRules;
  readonly syncBuiltins: () => void;
  /** Takes and returns the names that the process sees. */
  readonly findPackageJson: (specifier: string, base: string) => string | undefined;
  readonly hasSourceMap: (file: string) => boolean;
}

/** Completes the class `Module` of one process. */
export function addModuleExports(Module: object, deps: ModuleExportDeps): void {
  const { boundary } = deps;
  const { compileCacheStatus } = hostModule.constants;
  Object.assign(Module, createSourceMapFunctions(deps), {
    register: createRegister('register', deps),
    registerHooks: createRegister('registerHooks', deps),
    syncBuiltinESMExports: deps.syncBuiltins,
    findPackageJSON(...args: unknown[]): string | undefined {
      const [specifier, base = 'data:'] = args;
      if (args.length === 0) throw createNodeError('ERR_MISSING_ARGS', 'specifier');
      if (!(base instanceof URL)) validate('String', base, 'base');
      return deps.findPackageJson(String(specifier), String(base));
    },
    stripTypeScriptTypes: (...args: Parameters<typeof stripTypesOnHost>) =>
      AmbientGuard.runUnguarded(() => stripTypesOnHost(...args)),
    SourceMap: hostModule.SourceMap,
    constants: { __proto__: null, compileCacheStatus: { __proto__: null, ...compileCacheStatus } },
    // As with NODE_DISABLE_COMPILE_CACHE=1.
    enableCompileCache: () => ({ status: compileCacheStatus.DISABLED }),
    flushCompileCache: noop,
    getCompileCacheDir: noop,
  });
  const refuse = (name: string) => (): never => boundary.reject(`module.${name}`, LOADER);
  // The loader has its own wrapper, so these two can be read but not changed.
  const parts = ['(function (exports, require, module, __filename, __dirname) { ', '\n});'];
  const wrap = (script: string): string => parts[0]! + script + parts[1]!;
  const wrapper = new Proxy(parts, { defineProperty: refuse('wrapper') });
  Object.defineProperties(Module, {
    wrap: { get: () => wrap, set: refuse('wrap') },
    wrapper: { get: () => wrapper, set: refuse('wrapper') },
  });
  refuseMembers('module', () => Module, boundary);
  // The loader would ignore a replacement for these.
  for (const name of ['_stat', '_readPackage'])
    Object.defineProperty(Module, name, { get: () => refuse(name), set: refuse(name) });
}

function createRegister(name: string, { boundary, typescript }: ModuleExportDeps) {
  return (hooks: unknown): object | undefined => {
    const specifier = typeof hooks === 'string' || hooks instanceof URL ? String(hooks) : '';
    const { packageName, line } = findCaller();
    if (isTypeScriptLoader(specifier)) typescript.isCompiled = true;
    // Tracing packages register hooks at start-up, and the service works without them.
    else if (packageName === null && !TRACING_HOOKS.test(specifier))
      boundary.reject(`module.${name}`, LOADER);
    else
      boundary.note(
        'loader-hooks',
        `${packageName ?? line ?? 'A module'} calls module.${name} in ${boundary.node}. Loader hooks have no effect in the simulation, so tracing may miss packages that are loaded with import.`,
      );
    return name === 'register' ? undefined : { deregister: noop };
  };
}

/** Stack traces always follow source maps, so the setting only decides what these return. */
function createSourceMapFunctions({ boundary, hasSourceMap }: ModuleExportDeps): object {
  let support = { enabled: false, nodeModules: false, generatedCode: false };
  return {
    getSourceMapsSupport: () => Object.freeze({ __proto__: null, ...support }),
    setSourceMapsSupport(enabled: boolean, options: Partial<typeof support> = {}): void {
      validate('Boolean', enabled, 'enabled');
      validate('Object', options, 'options');
      const { nodeModules = false, generatedCode = false } = options;
      validate('Boolean', nodeModules, 'options.nodeModules');
      validate('Boolean', generatedCode, 'options.generatedCode');
      support = { enabled, nodeModules, generatedCode };
    },
    findSourceMap(file: unknown): undefined {
      if (support.enabled && typeof file === 'string' && hasSourceMap(file))
        boundary.reject('module.findSourceMap', 'Read the map with node:fs, and use `SourceMap`.');
    },
  };
}
