// Writes the JavaScript of the package: ES modules, and a CommonJS copy of the library.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { bundle, importSource } from './bundle.mjs';
import { API_ENTRIES, COMMONJS_ENTRIES } from './entries.mjs';
import {
  formatEntryBanner,
  lazyModules,
  listLazyEntries,
  writeImportAll,
} from './lazy-modules.mjs';

/**
 * Without these groups, a short command would open about 100 small chunks. A group takes the
 * modules that match, and all that they import, unless an earlier group has them. A group of the
 * core must match no code for services.
 */
const CHUNKS = [
  // The core and the code for services share this package. Few commands need the YAML parser.
  [
    'util',
    /src[\\/]util[\\/](?!.*(?:yaml|scan-structure|secret-files))|node_modules[\\/]wildcard-match[\\/]/,
  ],
  ['jsonc', /node_modules[\\/]jsonc-parser[\\/]/],
  ['manifest', /services[\\/]project[\\/]files[\\/]manifest\.ts$/],
  ['sucrase', /node_modules[\\/]sucrase[\\/]/],
  ['typescript', /modules[\\/].*[\\/](?:transpiler|compilations|source-map)\.ts$/],
  ['cli-start', /src[\\/](?:cli[\\/]io[\\/](?:output|exit-codes)|report[\\/]package-version)\.ts$/],
  // Modules that the options share with the simulator, so that a worker does not load the command line.
  [
    'shared',
    /src[\\/](?!cli[\\/]).*[\\/](?:model-table|lattice[\\/]consistency|promise-jobs|has-services|seeds|state-kinds|loaded-modules|yaml-files|old-names|safe-file-name)\.ts$/,
  ],
  ['cli-options', /src[\\/]cli[\\/](?:program|inputs[\\/]read-each|io[\\/]signals)\.ts$/],
  // `check` needs these, but not the simulator.
  [
    'checker',
    /src[\\/]checker[\\/]|[\\/](?:text[\\/](?:verdict-text|history-verdict)|run[\\/]client-names|replay-command)\.ts$/,
  ],
  ['engine', /src[\\/]sim[\\/](?!tcp|files)/],
  ['kit', /src[\\/]protocols[\\/](?:kit[\\/]|catalogue\.ts$)/],
  // The thread of a database needs these, but not the scenarios.
  ['wire', /src[\\/]services[\\/](?:wire[\\/]|servers[\\/]disk-cache\.ts$)/],
  [
    'scenarios',
    /src[\\/](?:scenario[\\/](?:compile|run|runner)[\\/]|search[\\/]documents[\\/]|report[\\/](?:text[\\/]|run-files))|[\\/](?:stored-change|run-json)\.ts$/,
  ],
  ['cli-run', /src[\\/]cli[\\/]commands[\\/]run\.ts$/],
  ['campaigns', /src[\\/](?:search[\\/](?:campaign|shrink)[\\/]|report[\\/]replay-story)/],
  ['definitions', /src[\\/]services[\\/]define[\\/]/],
  ['services', /src[\\/]services[\\/]runtime[\\/]processes\.ts$/],
];

const listApiEntries = (root, names) =>
  names.map((name) => [name, join(root, 'src', 'api', `${name}.ts`)]);

/** Returns the ids of the bundled modules. */
export async function buildEsModules(root) {
  const dist = join(root, 'dist');
  const source = (file) => join(root, 'src', file);
  const { PROGRAM_SOURCES, WORKER_SOURCES } = await importSource(
    root,
    source('util/package-paths.ts'),
  );

  const entries = Object.fromEntries([
    ...listApiEntries(root, API_ENTRIES),
    ...listLazyEntries(root, { isCommonJs: false }),
    ['cli/main', source('cli/main.ts')],
    ...Object.entries(WORKER_SOURCES).map(([name, file]) => [`workers/${name}`, source(file)]),
  ]);
  const moduleIds = await bundle(root, entries, dist, {
    plugins: [lazyModules(root, { isCommonJs: false })],
    banner: formatEntryBanner,
    chunkFileNames: 'chunks/[name]-[hash].js',
    // Only reports read the maps. Node.js would parse them at every start of a worker.
    sourcemap: 'hidden',
    sourcemapExcludeSources: true,
    codeSplitting: { groups: CHUNKS.map(([name, test]) => ({ name, test })) },
  });
  writeImportAll(root);

  // A simulated process loads its program with its own module loader, so programs share no chunks.
  for (const [name, file] of Object.entries(PROGRAM_SOURCES))
    moduleIds.push(...(await bundle(root, { [name]: source(file) }, join(dist, 'programs'))));
  return moduleIds;
}

/** Returns the ids of the bundled modules. */
export async function buildCommonJs(root) {
  const commonJs = join(root, 'dist', 'commonjs');
  const commonJsEntries = [
    ...listApiEntries(root, COMMONJS_ENTRIES),
    ...listLazyEntries(root, { isCommonJs: true }),
  ];
  const moduleIds = await bundle(root, Object.fromEntries(commonJsEntries), commonJs, {
    plugins: [lazyModules(root, { isCommonJs: true })],
    format: 'cjs',
    chunkFileNames: '[name]-[hash].js',
    // Halves the size of this second copy.
    minify: { mangle: false, compress: true, codegen: true },
  });
  writeFileSync(join(commonJs, 'package.json'), '{ "type": "commonjs" }\n');
  return moduleIds;
}
