// Overview: Asks the running Node.js what it accepts, so that a feature which this loader lacks is
// refused by name, and never reported as the user's error. None of the user's code runs here.

import { runInThisContext } from 'node:vm';

interface HostModule {
  exports: unknown;
  _compile(source: string, path: string, format: 'module'): void;
}

/** Jest gives this file imitations of `process` and `node:module`. */
const hostProcess = runInThisContext('process') as NodeJS.Process;
export const hostModule: typeof import('node:module') = hostProcess.getBuiltinModule('module');

/** Linking stops at this import, so a module that has it is never evaluated. */
const STOP = 'node:splitbrain-stop';

let probes = 0;
let disposesExports: boolean | undefined;
let importMetaKeys: readonly PropertyKey[] | undefined;

/** Node.js caches a module by its name, so each one gets another. */
function loadModule(source: string, beside: string): unknown {
  const module = new hostModule.Module('') as unknown as HostModule;
  module._compile(source, `${beside}.${probes++}.mjs`, 'module');
  return module.exports;
}

/** Returns the error that keeps Node.js from reaching {@link STOP}, or null. */
function findLinkError(source: string, beside: string): Error | null {
  try {
    loadModule(source, beside);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code !== 'ERR_UNKNOWN_BUILTIN_MODULE' || !message.includes(STOP)) return error as Error;
  }
  return null;
}

/** Returns V8's message if the code is not a valid ES module, or else null. */
export function findModuleSyntaxError(code: string): string | null {
  const source = `import '${STOP}';${code.replace(/^#!/, '//')}`;
  return findLinkError(source, hostProcess.execPath)?.message ?? null;
}

/** Returns true if Node.js can resolve and load this import of the file `from`. */
export function canHostImport(specifier: string, attributes: object, from: string): boolean {
  const request = `${JSON.stringify(specifier)} with ${JSON.stringify(attributes)}`;
  return findLinkError(`import ${request}; import '${STOP}';`, from) === null;
}

export function listImportMetaKeys(): readonly PropertyKey[] {
  const source = `const keys = Reflect.ownKeys(import.meta); export { keys as 'module.exports' };`;
  return (importMetaKeys ??= loadModule(source, hostProcess.execPath) as PropertyKey[]);
}

/** The V8 of Node.js 26.15 never disposes of a `using` variable that its module exports. */
export function disposesExportedResources(): boolean {
  const source = `let done = false; using one = { [Symbol.dispose]() { done = true; } };
    export { one, done as 'module.exports' };`;
  return (disposesExports ??= loadModule(source, hostProcess.execPath) as boolean);
}

/** Calls `module.stripTypeScriptTypes`, without its warning on the host's stderr. */
export function stripTypesOnHost(
  ...args: Parameters<typeof hostModule.stripTypeScriptTypes>
): string {
  const before = Object.getOwnPropertyDescriptor(hostProcess, 'emitWarning')!;
  Object.defineProperty(hostProcess, 'emitWarning', { value: () => undefined });
  try {
    return hostModule.stripTypeScriptTypes(...args);
  } finally {
    Object.defineProperty(hostProcess, 'emitWarning', before);
  }
}
