import hostModule from 'node:module';

import { findCaller } from '../caller.ts';
import type { Boundary } from './boundary.ts';

/** `module.constants.compileCacheStatus.DISABLED`. */
const CACHE_DISABLED = 3;
const LOADER_ADVICE = 'Start the service from its built files, and import modules by their paths.';

const noop = (): undefined => undefined;

/** The functions of `node:module` that would configure the host's loader or write its cache. */
export function createModuleFunctions(boundary: Boundary): Record<string, unknown> {
  const reject = (name: string) => (): never => boundary.reject(`module.${name}`, LOADER_ADVICE);
  const registerHooks = (name: string) => (): object => {
    // Tracing packages register hooks at start-up, and the service works without them.
    const { packageName } = findCaller();
    if (packageName === null) return reject(name)();
    boundary.note(
      'loader-hooks',
      `${packageName} calls module.${name} in ${boundary.node}. Loader hooks have no effect in the simulation.`,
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
