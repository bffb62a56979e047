// Builds dist/ from src/: few files of JavaScript, the declarations that people's programs see, the report's pages. Stays
// silent when there is nothing to do: an installed package ships dist/ and has neither the sources nor the compilers.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { API_ENTRIES, COMMONJS_ENTRIES } from './build/entries.mjs';

/** What the package is entered by: the library, the command line, and the threads and processes that they start. */
const ENTRIES = [
  ...API_ENTRIES,
  'cli/main',
  'cli/background/worker',
  'cli/doctor/run-hash-worker',
  'cli/doctor/self-test-process',
  'search/pool/worker',
  'services/runtime/web-crypto/thread',
  'services/servers/postgres/pglite/thread',
  'services/servers/postgres/steps/thread',
  'services/servers/mysql/steps/thread',
  'testing/modules/module-hooks',
  'testing/modules/runner-stand-ins',
  'bench/checker/checker-case',
];
/** Modules that are whole by themselves: what loads the others, and what runs in simulated worlds. */
const PLAIN = [
  'start/load',
  'services/servers/gateway/program',
  'services/threads/worker-host',
  'services/runtime/self-test/program',
];

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const dist = join(root, 'dist');

/** `npm pack` builds in a clone in which nothing was installed yet. */
function installTools() {
  if (existsSync(join(root, 'node_modules', 'typescript'))) return;
  const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm';
  const args = ['ci', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];
  // What npm prints belongs to no archive's name, which the caller may read from stdout.
  const { status } = spawnSync(npm, args, { cwd: root, stdio: ['ignore', 2, 2] });
  if (status !== 0)
    throw new Error('the compilers could not be installed: run `npm ci`, then try again');
}

const sourcesOf = (names) =>
  Object.fromEntries(
    names.map((name) => [
      name,
      join(root, 'src', API_ENTRIES.includes(name) ? 'api' : '', `${name}.ts`),
    ]),
  );

/** The library once more, for `require`, with declarations that a compiler takes for CommonJS. */
async function writeCommonJs() {
  const folder = join(dist, 'commonjs');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }\n');
  const { bundle } = await import('./build/bundle.mjs');
  await bundle(root, sourcesOf(COMMONJS_ENTRIES), folder, dist, 'cjs');
}

/** What `list` says of the scenarios, by the hash of their files; `src/cli/search/scenario-index.ts` reads it. */
function indexScenarios() {
  const { stdout, status } = spawnSync(
    process.execPath,
    [join(root, 'bin', 'splitbrain.js'), 'list', '--json'],
    { cwd: dist, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], maxBuffer: Infinity },
  );
  if (status !== 0) throw new Error('the scenarios could not be listed');
  const index = {};
  for (const { file, ...described } of JSON.parse(stdout).scenarios) {
    const content = readFileSync(resolve(dist, file));
    index[createHash('sha256').update(content).digest('hex')] = described;
  }
  writeFileSync(join(dist, 'scenarios.json'), JSON.stringify(index));
}

if (existsSync(join(root, 'src'))) {
  installTools();
  const { bundle, writeLicences } = await import('./build/bundle.mjs');
  const { buildDeclarations } = await import('./build/declarations.mjs');
  const { buildPages } = await import('./build/pages.mjs');
  rmSync(dist, { recursive: true, force: true });
  // The compiler takes most of the build's time, and few tests need declarations.
  const withTypes = !process.argv.includes('--no-types');
  process.exitCode = withTypes ? buildDeclarations(root) : 0;
  const joined = await bundle(root, sourcesOf(ENTRIES), dist, dist, 'scripts');
  for (const name of PLAIN) joined.push(...(await bundle(root, sourcesOf([name]), dist)));
  writeLicences(joined, join(dist, 'LICENCES.txt'));
  await writeCommonJs();
  await buildPages(root);
  if (process.exitCode === 0) indexScenarios();
}
