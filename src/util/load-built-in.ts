interface BuiltIns {
  'node:buffer': typeof import('node:buffer');
  'node:stream': typeof import('node:stream');
  'node:zlib': typeof import('node:zlib');
}

/** Read at the top level, because `process` is that of a service during a run. */
const host = globalThis.process as NodeJS.Process | undefined;

/**
 * Replaces the import of a module that is slow to load and rarely needed, or an import in a file
 * that the HTML report bundles but never calls in the browser.
 */
export function loadBuiltIn<Name extends keyof BuiltIns>(name: Name): BuiltIns[Name] {
  return host?.getBuiltinModule(name) as BuiltIns[Name];
}
