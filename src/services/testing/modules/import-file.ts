// Node.js binds the named exports at the first import, which must precede the guard's wrappers.
import 'node:process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

import { AmbientGuard, ignoreRejections } from '../../../sim/index.ts';
import { isInstalled } from '../../runtime/index.ts';
import { recordWhileLoading, ModuleError } from '../../../search/index.ts';
import { packagePath, toError } from '../../../util/index.ts';
import { isProgramFile } from './program-file.ts';
import { INSTANCE_PARAMETER } from './runner-exports.ts';
import { listUserFrames } from '../user-frames.ts';

/** The exports of a module. */
export type Exported = Readonly<Record<string, unknown>>;

/** The hooks are loaded on demand, because most commands need no transpiler. */
let hooksRegistered: Promise<void> | undefined;

/**
 * Imports a user's TypeScript or JavaScript file without a build step. Each `instance` above 0
 * evaluates the file and the project's modules that it imports again.
 * @throws ModuleError
 */
export async function importFile(path: string, instance = 0): Promise<Exported> {
  const file = resolve(path);
  if (!existsSync(file)) throw new ModuleError(path, 'no such file');
  if (isProgramFile(file))
    throw new ModuleError(
      path,
      `this file is a program, not a simulation. \`npx splitbrain init ${/^[./]/.test(path) ? path : `./${path}`}\` writes a scenario for it that you can pass to run and fuzz`,
    );
  await (hooksRegistered ??= import('./module-hooks.ts').then((hooks) => {
    hooks.registerModuleHooks();
  }));
  AmbientGuard.prepare();
  const url = pathToFileURL(file);
  if (instance > 0) {
    url.searchParams.set(INSTANCE_PARAMETER, String(instance));
    const { cache } = createRequire(file);
    for (const cached of Object.keys(cache))
      if (!isInstalled(cached) && !cached.startsWith(packagePath('dist/')))
        Reflect.deleteProperty(cache, cached);
  }
  try {
    return (await recordWhileLoading(() => import(url.href).catch(rethrowOnce))) as Exported;
  } catch (error) {
    throw toLoadError(path, error);
  }
}

/** Node.js also reports the exception of an imported CommonJS file as an unhandled rejection. */
function rethrowOnce(error: unknown): never {
  ignoreRejections((reason) => reason === error);
  throw error;
}

export function toLoadError(path: string, thrown: unknown): ModuleError {
  if (thrown instanceof ModuleError) return thrown;
  const error = toError(thrown);
  const frames = listUserFrames(error).slice(0, 5);
  return new ModuleError(
    path,
    [`failed to load. ${error.name}: ${error.message}`, ...frames].join('\n'),
  );
}

/**
 * Returns the named exports, the default export and its properties, which hold a CommonJS module's
 * exports.
 */
export function listExportedValues(exported: Exported): unknown[] {
  const defaultExport = exported['default'];
  const inner: readonly unknown[] =
    typeof defaultExport === 'object' && defaultExport !== null ? Object.values(defaultExport) : [];
  return [...new Set([...Object.values(exported), ...inner])];
}

export function has<Key extends string>(
  value: unknown,
  key: Key,
): value is Readonly<Record<Key, unknown>> {
  return typeof value === 'object' && value !== null && key in value;
}
