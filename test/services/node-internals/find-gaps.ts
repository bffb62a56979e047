import { findMissingMethods } from '../../../src/services/node-internals/library/handle-methods.ts';
import {
  NodeLibrary,
  readLibraryFile,
} from '../../../src/services/node-internals/library/node-library.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { serviceWorld } from '../runtime/service-world.ts';
import { findLibraryUses } from './library-uses.ts';

const MODULES = [
  'fs',
  'net',
  'http',
  'https',
  'http2',
  'dns',
  'dns/promises',
  'timers/promises',
  'zlib',
];

/**
 * Maps each internal API that this Node.js release uses and splitbrain lacks to the library files
 * that use it.
 */
export async function findGaps(): Promise<Map<string, Set<string>>> {
  const gaps = new Map<string, Set<string>>();
  const loaded: [NodeLibrary, string][] = [];
  const { resolve } = NodeLibrary.prototype;
  const isLoaded = (library: NodeLibrary, id: string): boolean =>
    loaded.some((entry) => entry[0] === library && entry[1] === id);
  // A library resolves each file once, just before it runs it.
  NodeLibrary.prototype.resolve = function (this: NodeLibrary, id) {
    const origin = resolve.call(this, id);
    if (origin === 'listed' || origin === 'unlisted') loaded.push([this, id]);
    return origin;
  };
  try {
    await onNextMacrotask(loadModulesInService);
    // `loaded` grows during the loop.
    for (const [library, id] of loaded) {
      const add = (part: string): void => {
        gaps.set(part, (gaps.get(part) ?? new Set<string>()).add(id));
      };
      const source = readLibraryFile(id);
      for (const { loader, name, path } of findLibraryUses(source)) {
        const part = `${loader}('${name}')`;
        const origin = loader === 'require' ? resolve.call(library, name) : null;
        if (origin === null) findMissingMember(library.findBinding(name), part, path).forEach(add);
        else if (origin === 'listed') library.require(name);
        // This file loads lazily, so nothing has shown that it works.
        else if (origin === 'unlisted' && !isLoaded(library, name)) add(part);
        else if (typeof origin === 'object' && name.startsWith('internal/'))
          findMissingMember(origin.replacement, part, path).forEach(add);
      }
      for (const { part } of findMissingMethods(id, source, (name) => library.findBinding(name)))
        add(part);
    }
  } finally {
    NodeLibrary.prototype.resolve = resolve;
  }
  return gaps;
}

function loadModulesInService(): void {
  const main = (load: (name: string) => unknown): void => {
    // Reading an export loads the modules that are loaded lazily.
    for (const name of MODULES) Reflect.get(load(name) as object, 'createServer');
  };
  const services = { app: { entry: 'app.js', main } };
  const { simulation } = serviceWorld({ services, project: process.cwd() });
  simulation.run({ untilUs: 1 });
  for (const { error } of simulation.failures) throw error;
}

/** Returns the name of the first missing step of `path` in `provided`, if there is one. */
function findMissingMember(
  provided: unknown,
  name: string,
  [key, ...rest]: readonly string[],
): string[] {
  if (provided === undefined) return [name];
  if (key === undefined || typeof provided !== 'object' || provided === null) return [];
  const value: unknown = Reflect.get(provided, key);
  return value === undefined && key in provided
    ? []
    : findMissingMember(value, `${name}.${key}`, rest);
}
