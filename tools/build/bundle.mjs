// Bundles src/ and its libraries into a few files, because Node.js loads each module slowly.
import { rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';

import { rolldown } from 'rolldown';

import { LAYERS } from './layers.mjs';
import { snapshotFields } from './snapshot-fields.mjs';

/** Node's modules, and the test runners: a test and splitbrain must share one copy of them. */
const EXTERNAL = [/^node:/, 'vitest', '@jest/globals', 'bun:test'];

/**
 * The `index.ts` of a layer only re-exports. With these options, an import from it adds only the
 * file that defines the name to a bundle.
 */
export const SKIP_LAYER_INDEXES = {
  treeshake: {
    moduleSideEffects: (id) => (LAYERS.some((layer) => isIndexOf(layer, id)) ? false : undefined),
  },
  experimental: { lazyBarrel: true },
};

const isIndexOf = (layer, id) => id.replaceAll(sep, '/').endsWith(`/src/${layer}/index.ts`);

/** `charset` leaves tagged templates alone, but `fact` does not read their raw text. */
const ESCAPE_FACTS = {
  name: 'escape-facts',
  transform: {
    filter: { code: /\bfact`.*[\u0080-\uffff]/ },
    handler: (code) => ({ code: code.replaceAll(/\bfact`.*/g, escapeNonAscii), map: null }),
  },
};

const escapeNonAscii = (text) =>
  text.replaceAll(/\P{ASCII}/gu, (character) => `\\u{${character.codePointAt(0).toString(16)}}`);

/**
 * Writes each entry of `entries` (name to source file) to `<folder>/<name>.js`, and returns the ids
 * of the bundled modules. The last argument holds further plugins and output options of rolldown.
 */
export async function bundle(root, entries, folder, { plugins = [], ...output } = {}) {
  const isCommonJs = output.format === 'cjs';
  const build = await rolldown({
    ...SKIP_LAYER_INDEXES,
    input: entries,
    platform: 'node',
    external: EXTERNAL,
    // Unlike their CommonJS builds for Node.js, these can be tree-shaken, and V8 parses them once.
    resolve: {
      alias: {
        yaml: join(root, 'node_modules/yaml/browser/index.js'),
        'jsonc-parser': join(root, 'node_modules/jsonc-parser/lib/esm/main.js'),
      },
    },
    preserveEntrySignatures: 'allow-extension',
    // The CommonJS copy has no `explore`, which alone takes snapshots.
    plugins: isCommonJs ? plugins : [...plugins, snapshotFields(join(root, 'src')), ESCAPE_FACTS],
  });
  const { output: files } = await build.write({
    dir: folder,
    format: 'esm',
    // Errors and reports show names, which must not depend on the modules that share a chunk.
    keepNames: true,
    comments: { jsdoc: false },
    // One other character would make V8 store a whole file with two bytes for each.
    charset: 'ascii',
    ...output,
  });
  await build.close();
  const chunks = files.filter(({ type }) => type === 'chunk');
  for (const chunk of chunks) {
    checkPackagePathsDepth(root, join(folder, chunk.fileName), chunk.moduleIds);
    if (chunk.sourcemapFileName && !hasNodeCode(root, chunk.moduleIds))
      rmSync(join(folder, chunk.sourcemapFileName));
  }
  return chunks.flatMap(({ moduleIds }) => moduleIds);
}

/** Reports show source lines only for the code of simulated nodes, so only it needs source maps. */
function hasNodeCode(root, moduleIds) {
  const folders = ['protocols', 'redis'].map((name) => join(root, 'src', name, sep));
  return moduleIds.some((id) => folders.some((folder) => id.startsWith(folder)));
}

function checkPackagePathsDepth(root, file, moduleIds) {
  const path = relative(root, file);
  if (moduleIds.includes(join(root, 'src/util/package-paths.ts')) && path.split(sep).length !== 3)
    throw new Error(
      `${path} contains src/util/package-paths.ts, which must be two folders below the package root: change the output file names`,
    );
}

/** Bundles a source file for a tool that cannot load TypeScript. Returns the bundle's URL. */
export async function buildSource(root, file) {
  const folder = join(root, 'node_modules', '.cache');
  const name = `splitbrain-${relative(root, file).replaceAll(/\W+/g, '-')}.mjs`;
  await bundle(root, [file], folder, { entryFileNames: name, chunkFileNames: `[hash]-${name}` });
  return pathToFileURL(join(folder, name)).href;
}

/** Returns the exports of a TypeScript file. */
export async function importSource(root, file) {
  return import(`${await buildSource(root, file)}?${Date.now()}`);
}
