import hostModule from 'node:module';

import { findCaller } from '../caller.ts';
import type { Boundary } from './boundary.ts';

/** `module.constants.compileCacheStatus.DISABLED`. */
const CACHE_DISABLED = 3;
const LOADER_ADVICE = 'Start the service from its built files, and import modules by their paths.';

/** Hooks that only observe imports, for tracing. */
const TRACING_HOOKS =
  /import-in-the-middle|@opentelemetry\/|@sentry\/|dd-trace|newrelic|elastic-apm-node/;
/** Hooks that compile TypeScript, as the module loader does. */
const TYPESCRIPT_HOOKS = /^(?:ts-node|tsx|@swc-node\/register)(?:\/|$)/;

const noop = (): undefined => undefined;

/** The functions of `node:module` that would configure the host's loader or write its cache. */
export function createModuleFunctions(boundary: Boundary): Record<string, unknown> {
  const reject = (name: string) => (): never => boundary.reject(`module.${name}`, LOADER_ADVICE);
  const registerHooks =
    (name: string) =>
    (hooks: unknown): object => {
      const specifier = typeof hooks === 'string' || hooks instanceof URL ? String(hooks) : '';
      if (TYPESCRIPT_HOOKS.test(specifier)) return { deregister: noop };
      // Tracing packages register hooks at start-up, and the service works without them.
      const { packageName, line } = findCaller();
      if (packageName === null && !TRACING_HOOKS.test(specifier)) return reject(name)();
      boundary.note(
        'loader-hooks',
        `${packageName ?? line ?? 'A module'} calls module.${name} in ${boundary.node}. Loader hooks have no effect in the simulation, so tracing may miss packages that are loaded with import.`,
      );
      return { deregister: noop };
    };
  const functions = {
    register: registerHooks('register'),
    registerHooks: registerHooks('registerHooks'),
    findPackageJSON: reject('findPackageJSON'),
    runMain: reject('runMain'),
    _initPaths: reject('_initPaths'),
    enableCompileCache: () => ({ status: CACHE_DISABLED }),
    flushCompileCache: noop,
    getCompileCacheDir: noop,
    getSourceMapsSupport: () => ({ enabled: false, nodeModules: false, generatedCode: false }),
    setSourceMapsSupport: noop,
  };
  return Object.fromEntries(Object.entries(functions).filter(([name]) => name in hostModule));
}
