import { isBuiltin, type LoadHook, type ModuleFormat, type ResolveHook } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { MessagePort } from 'node:worker_threads';

import { transform } from 'sucrase';

import {
  Compilations,
  DISK,
  findSourceFile,
  formatMapComment,
  isInstalled,
  Transpiler,
} from '../../runtime/index.ts';
import { readTextFile } from '../../../util/index.ts';
import { INSTANCE_PARAMETER, RUNNER_EXPORTS } from './runner-exports.ts';

const TYPED = /\.([cm]?)tsx?$/;
const MODULE_SYNTAX = /^\s*(?:import\s*(?:[\w*{'"]|type\s)|export\s*[\w*{])/m;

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
let entryUrls: Readonly<Record<string, string>> = {};

let loadedUrls: MessagePort | null = null;

const transpiler = new Transpiler(
  DISK,
  new Compilations((path) => loadedUrls?.postMessage(pathToFileURL(path).href)),
);

export function initialize(data: {
  readonly entries: Readonly<Record<string, string>>;
  readonly loadedUrls: MessagePort;
}): void {
  ({ entries: entryUrls, loadedUrls } = data);
}

/** A module of the project belongs to the same instance as its importer. */
export const resolve: ResolveHook = async (specifier, context, next) => {
  const resolved = await resolveSource(specifier, context, next);
  const instance = URL.parse(context.parentURL ?? '')?.searchParams.get(INSTANCE_PARAMETER) ?? null;
  const url = new URL(resolved.url);
  const isShared =
    specifier in entryUrls || url.protocol !== 'file:' || url.pathname.includes('/node_modules/');
  if (instance === null || isShared || url.searchParams.has(STUB_PARAMETER)) return resolved;
  url.searchParams.set(INSTANCE_PARAMETER, instance);
  return { ...resolved, url: url.href };
};

/**
 * Resolves imports to TypeScript sources, and `splitbrain` to the running copy so that its classes
 * are identical.
 */
const resolveSource: ResolveHook = (specifier, context, next) => {
  const entry = entryUrls[specifier];
  if (entry !== undefined) return { url: entry, shortCircuit: true };
  const { parentURL = '' } = context;
  if (specifier in RUNNERS && !parentURL.includes(STUB_PARAMETER)) {
    const url = new URL(parentURL);
    url.search = `?${STUB_PARAMETER}=${specifier}`;
    return { url: url.href, format: 'module', shortCircuit: true };
  }
  if (parentURL.includes('/node_modules/')) return next(specifier, context);
  if (!/^(?:\.{1,2}(?:\/|$)|file:|\/)/.test(specifier))
    return next(resolveAlias(specifier, parentURL) ?? specifier, context);
  const wanted = new URL(specifier, parentURL === '' ? undefined : parentURL);
  const found = findSourceFile(DISK, fileURLToPath(wanted));
  return next(found === null ? specifier : pathToFileURL(found).href + wanted.search, context);
};

function resolveAlias(specifier: string, parentUrl: string): string | null {
  if (!parentUrl.startsWith('file:') || isBuiltin(specifier)) return null;
  const config = transpiler.configs.find(fileURLToPath(parentUrl));
  const found = config === null ? null : transpiler.resolveAlias(specifier, config);
  return found === null || isInstalled(found) ? null : pathToFileURL(found).href;
}

/** Transpiles a TypeScript file, even in `node_modules`. */
export const load: LoadHook = async (url, context, next) => {
  const runner = new URL(url).searchParams.get(STUB_PARAMETER);
  if (runner !== null)
    return { format: 'module', source: createRunnerStub(runner), shortCircuit: true };
  if (url.startsWith('file:')) loadedUrls?.postMessage(url);
  const typed = url.startsWith('file:') ? TYPED.exec(new URL(url).pathname) : null;
  if (typed === null) {
    const loaded = await next(url, context);
    if (loaded.format !== 'commonjs' || url.includes('/node_modules/')) return loaded;
    // Test runners and bundlers accept `import` syntax in CommonJS packages, so this does too.
    const source = readTextFile(fileURLToPath(url));
    return MODULE_SYNTAX.test(source) ? { ...loaded, format: 'module', source } : loaded;
  }
  const file = fileURLToPath(url);
  const source = readTextFile(file);
  const format: ModuleFormat =
    typed[1] === 'm' || (typed[1] !== 'c' && MODULE_SYNTAX.test(source)) ? 'module' : 'commonjs';
  const { code, getMap } = transpiler.transpile(file, source);
  const map = { ...(JSON.parse(getMap()) as object), sources: [url], sourcesContent: [source] };
  if (format === 'module')
    return { format, source: code + formatMapComment(map), shortCircuit: true };
  const required = transform(code, { transforms: ['imports'], disableESTransforms: true });
  return { format, source: required.code + formatMapComment(map), shortCircuit: true };
};

/**
 * Returns the source of a runner stub, which lets a test file declare its `simTest`s without
 * running any test.
 */
function createRunnerStub(runner: string): string {
  return [
    `import { loadRunnerApi } from ${JSON.stringify(entryUrls['stand-ins'])};`,
    RUNNERS[runner],
    `const api = loadRunnerApi(${JSON.stringify(runner)}, real);`,
    `export const { ${RUNNER_EXPORTS.join(', ')} } = api;`,
    'export default api.default;',
  ].join('\n');
}
