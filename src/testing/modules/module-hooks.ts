import { existsSync, statSync } from 'node:fs';
import type { LoadHook, ModuleFormat, ResolveHook } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { MessagePort } from 'node:worker_threads';

import { transform } from 'sucrase';

import { readTextFile } from '../../util/text/decode-text.ts';

/** What `import './queue'` and `import './queue.js'` may mean where sources are not built. */
const ENDINGS = ['.ts', '.tsx', '.mts', '.cts', '.js', '.mjs', '.cjs', '/index.ts', '/index.js'];
const TYPED = /\.([cm]?)tsx?$/;
const MODULE_SYNTAX = /^\s*(?:import\s*(?:[\w*{'"]|type\s)|export\s*[\w*{])/m;

/** Says in a URL that a module stands for a test runner's; what it imports itself is the runner's own. */
const STAND_IN = 'stand-in-for';
const IGNORED: readonly string[] = [
  'test',
  'it',
  'bench',
  'before',
  'after',
  'beforeEach',
  'afterEach',
  'beforeAll',
  'afterAll',
];
/** Test runners, and what of theirs works outside of them. */
const RUNNERS: Readonly<Record<string, string>> = {
  vitest: "export * from 'vitest';",
  'node:test': "export * from 'node:test'; export default ignored;",
  '@jest/globals':
    "import own from 'expect'; export const { expect } = own; export { ignored as jest };",
  'bun:test': 'export { ignored as expect, ignored as mock, ignored as spyOn };',
};

/** Where the running package's own entries are, by the name that people import. */
let own: Readonly<Record<string, string>> = {};

let loadedUrls: MessagePort | null = null;

export function initialize(data: {
  readonly entries: Readonly<Record<string, string>>;
  readonly loadedUrls: MessagePort;
}): void {
  ({ entries: own, loadedUrls } = data);
}

/** Finds TypeScript sources, and gives everybody the copy of splitbrain that runs: its classes must be the same. */
export const resolve: ResolveHook = (specifier, context, next) => {
  const entry = own[specifier];
  if (entry !== undefined) return { url: entry, shortCircuit: true };
  const { parentURL = '' } = context;
  if (specifier in RUNNERS && !parentURL.includes(STAND_IN)) {
    const url = new URL(parentURL);
    url.search = `?${STAND_IN}=${specifier}`;
    return { url: url.href, format: 'module', shortCircuit: true };
  }
  if (!/^(?:\.{1,2}\/|file:|\/)/.test(specifier) || parentURL.includes('/node_modules/'))
    return next(specifier, context);
  const wanted = new URL(specifier, parentURL === '' ? undefined : parentURL);
  const found = sourceOf(fileURLToPath(wanted));
  return next(found === null ? specifier : pathToFileURL(found).href + wanted.search, context);
};

/** Takes the types out of a file, an installed one as well; every line stays in its place, so stacks name the right one. */
export const load: LoadHook = async (url, context, next) => {
  const runner = new URL(url).searchParams.get(STAND_IN);
  if (runner !== null) return { format: 'module', source: standIn(runner), shortCircuit: true };
  if (url.startsWith('file:')) loadedUrls?.postMessage(url);
  const typed = url.startsWith('file:') ? TYPED.exec(new URL(url).pathname) : null;
  if (typed === null) {
    const loaded = await next(url, context);
    if (loaded.format !== 'commonjs' || url.includes('/node_modules/')) return loaded;
    // Test runners and bundlers take `import` in such files, too.
    const source = readTextFile(fileURLToPath(url));
    return MODULE_SYNTAX.test(source) ? { ...loaded, format: 'module', source } : loaded;
  }
  const file = fileURLToPath(url);
  const source = readTextFile(file);
  const format: ModuleFormat =
    typed[1] === 'm' || (typed[1] !== 'c' && MODULE_SYNTAX.test(source)) ? 'module' : 'commonjs';
  const { code } = transform(source, {
    transforms: format === 'module' ? ['typescript', 'jsx'] : ['typescript', 'jsx', 'imports'],
    disableESTransforms: true,
    production: true,
    filePath: file,
  });
  return { format, source: code, shortCircuit: true };
};

/** Reads tests without running them: only what a `simTest` says of itself is wanted. */
function standIn(runner: string): string {
  return [
    `import { group, ignored } from ${JSON.stringify(own['stand-ins'])};`,
    `export { ${IGNORED.map((name) => `ignored as ${name}`).join(', ')} };`,
    'export { group as describe, group as suite };',
    RUNNERS[runner],
  ].join('\n');
}

function sourceOf(path: string): string | null {
  const isFile = (candidate: string): boolean =>
    existsSync(candidate) && statSync(candidate).isFile();
  if (isFile(path)) return path;
  const twin = path.replace(/\.([cm]?)js(x?)$/, '.$1ts$2');
  return [twin, ...ENDINGS.map((ending) => path + ending)].find(isFile) ?? null;
}
