import {
  isBuiltin,
  registerHooks,
  type LoadFnOutput,
  type LoadHookSync,
  type ModuleFormat,
  type ResolveHookSync,
} from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { transform } from 'sucrase';

import {
  Compilations,
  DISK,
  findSourceFile,
  formatMapComment,
  isInstalled,
  Transpiler,
} from '../../runtime/index.ts';
import { recordPath } from '../../../search/index.ts';
import { AmbientGuard } from '../../../sim/index.ts';
import { isInternalFile, packageUrl, readTextFile, workerUrl } from '../../../util/index.ts';
import { INSTANCE_PARAMETER, RUNNER_EXPORTS } from './runner-exports.ts';

const TYPED = /\.([cm]?)tsx?$/;
const MODULE_SYNTAX = /^\s*(?:import|export)(?:\s+[\w$]|\s*[*{'"])/m;

/**
 * The URL parameter that marks a stub for a test runner's module. The stub's own imports resolve to
 * the real runner.
 */
const STUB_PARAMETER = 'stand-in-for';
/** For each test runner, the source that loads the exports that work outside it as `real`. */
const RUNNERS: Readonly<Record<string, string>> = {
  vitest: "import * as real from 'vitest'; export * from 'vitest';",
  'node:test': "import * as real from 'node:test';",
  '@jest/globals': "import own from 'expect'; const real = { expect: own.expect ?? own };",
  'bun:test': 'const real = {};',
  mocha: 'const real = {};',
};

/** The URLs of this package's entry points, indexed by import specifier. */
const ENTRY_URLS = new Map([
  ['splitbrain', packageUrl('dist/index.js').href],
  ...['vitest', 'jest', 'node-test', 'bun', 'services', 'resilience'].map(
    (name) => [`splitbrain/${name}`, packageUrl(`dist/${name}.js`).href] as const,
  ),
]);

/** The entry points import this for loaders that cannot load a protocol on first use, as we can. */
const ALL_PROTOCOLS_URL = packageUrl('dist/chunks/import-all.js').href;

const transpiler = new Transpiler(
  DISK,
  new Compilations((path) => {
    recordPath('content', path);
  }),
);

/**
 * Makes this thread load the user's TypeScript files, and stubs for the test runners. The hooks see
 * every `require` too, and leave those of JavaScript files to Node.js.
 */
export function registerModuleHooks(): void {
  registerHooks({
    resolve: (specifier, context, next) => {
      const { parentURL = '' } = context;
      // The entries for test runners import their runner, and need its stub too.
      const isOwn = isInternalUrl(parentURL) && !Object.hasOwn(RUNNERS, specifier);
      if (isOwn || (isRequire(context) && !isTyped(parentURL))) return next(specifier, context);
      // A run may import a module that is already loaded.
      return AmbientGuard.runUnguarded(() => resolve(specifier, context, next));
    },
    load: (url, context, next) => {
      if (url === ALL_PROTOCOLS_URL) return { format: 'module', source: '', shortCircuit: true };
      const runner = readParameter(url, STUB_PARAMETER);
      if (runner !== null)
        return { format: 'module', source: createRunnerStub(runner), shortCircuit: true };
      if (isInternalUrl(url) || (isRequire(context) && !isTyped(url))) return next(url, context);
      return load(url, context, next);
    },
  });
}

const isInternalUrl = (url: string): boolean =>
  url.startsWith('file:') && isInternalFile(fileURLToPath(url));

const isTyped = (url: string): boolean =>
  url.startsWith('file:') && TYPED.test(new URL(url).pathname);

const isRequire = ({ conditions }: { readonly conditions: readonly string[] }): boolean =>
  conditions.includes('require');

/** The hooks also run while a service is active, and its patches observe `URLSearchParams`. */
function readParameter(url: string, name: string): string | null {
  return url.includes(`${name}=`) ? new URL(url).searchParams.get(name) : null;
}

/** A module of the project belongs to the same instance as its importer. */
const resolve: ResolveHookSync = (specifier, context, next) => {
  const resolved = resolveSource(specifier, context, next);
  const instance = readParameter(context.parentURL ?? '', INSTANCE_PARAMETER);
  const url = new URL(resolved.url);
  const isShared =
    ENTRY_URLS.has(specifier) ||
    url.protocol !== 'file:' ||
    url.pathname.includes('/node_modules/');
  if (instance === null || isShared || url.searchParams.has(STUB_PARAMETER)) return resolved;
  url.searchParams.set(INSTANCE_PARAMETER, instance);
  return { ...resolved, url: url.href };
};

/**
 * Resolves imports to TypeScript sources, and `splitbrain` to the running copy so that its classes
 * are identical.
 */
const resolveSource: ResolveHookSync = (specifier, context, next) => {
  const entry = ENTRY_URLS.get(specifier);
  if (entry !== undefined) return { url: entry, shortCircuit: true };
  const { parentURL = '' } = context;
  if (specifier in RUNNERS && !isRequire(context) && !parentURL.includes(STUB_PARAMETER)) {
    const url = new URL(parentURL);
    url.search = `?${STUB_PARAMETER}=${specifier}`;
    return { url: url.href, format: 'module', shortCircuit: true };
  }
  if (parentURL.includes('/node_modules/')) return next(specifier, context);
  const source = findSourceUrl(specifier, parentURL);
  if (source === null) return next(specifier, context);
  // The default resolver of `require` does not accept a URL.
  return next(isRequire(context) ? fileURLToPath(source) : source, context);
};

function findSourceUrl(specifier: string, parentUrl: string): string | null {
  if (!/^(?:\.{1,2}(?:\/|$)|file:|\/)/.test(specifier)) return resolveAlias(specifier, parentUrl);
  const wanted = new URL(specifier, parentUrl === '' ? undefined : parentUrl);
  const found = findSourceFile(DISK, fileURLToPath(wanted));
  return found === null ? null : pathToFileURL(found).href + wanted.search;
}

function resolveAlias(specifier: string, parentUrl: string): string | null {
  if (!parentUrl.startsWith('file:') || isBuiltin(specifier)) return null;
  const config = transpiler.configs.find(fileURLToPath(parentUrl));
  const found = config === null ? null : transpiler.resolveAlias(specifier, config);
  return found === null || isInstalled(found) ? null : pathToFileURL(found).href;
}

const load: LoadHookSync = (url, context, next) => {
  recordPath('content', new URL(url));
  // Node.js must read the file first, because that is how the guard detects an import during a run.
  const loaded = next(url, isTyped(url) ? { ...context, format: 'module' } : context);
  if (isTyped(url)) return AmbientGuard.runUnguarded(() => transpile(url));
  if (loaded.format !== 'commonjs' || url.includes('/node_modules/')) return loaded;
  // Test runners and bundlers accept `import` syntax in CommonJS packages, so this does too.
  const source = readTextFile(fileURLToPath(url));
  return MODULE_SYNTAX.test(source) ? { ...loaded, format: 'module', source } : loaded;
};

/** Transpiles a TypeScript file, even in `node_modules`. */
function transpile(url: string): LoadFnOutput {
  const file = fileURLToPath(url);
  const source = readTextFile(file);
  const [, kind] = TYPED.exec(file)!;
  const format: ModuleFormat =
    kind === 'm' || (kind !== 'c' && MODULE_SYNTAX.test(source)) ? 'module' : 'commonjs';
  const { code, getMap } = transpiler.transpile(file, source);
  const map = { ...(JSON.parse(getMap()) as object), sources: [url], sourcesContent: [source] };
  if (format === 'module')
    return { format, source: code + formatMapComment(map), shortCircuit: true };
  const required = transform(code, { transforms: ['imports'], disableESTransforms: true });
  return { format, source: required.code + formatMapComment(map), shortCircuit: true };
}

/**
 * Returns the source of a runner stub, which lets a test file declare its `simTest`s without
 * running any test.
 */
function createRunnerStub(runner: string): string {
  return [
    `import { loadRunnerApi } from ${JSON.stringify(workerUrl('runner-stand-ins').href)};`,
    RUNNERS[runner],
    `const api = loadRunnerApi(${JSON.stringify(runner)}, real);`,
    `export const { ${RUNNER_EXPORTS.join(', ')} } = api;`,
    'export default api.default;',
  ].join('\n');
}
