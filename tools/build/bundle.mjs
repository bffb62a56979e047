// Joins the modules of src/ to few files: Node spends most of a short command's time on finding and opening modules.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';

import { rolldown } from 'rolldown';

import { chunkGroups } from '../chunks.mjs';
import { asScripts, scriptOf } from '../scripts.mjs';
import { snapshotFields } from './snapshot-fields.mjs';
import { lateEntries, loadsWhenAsked, protocolEntries } from '../when-asked.mjs';

/** Node's own, and the runners whose tests import us: there must be one of each. */
const NOT_JOINED = [/^node:/, 'vitest', '@jest/globals', 'bun:test'];
/** Reports name the lines of these files: only for them are source maps kept. */
const TOLD_SOURCES = /\/src\/(?:redis|protocols\/(?!kit\/)[^/"]+)\//;

/**
 * Writes each entry of `entries` (name to source file) to `<folder>/<name>.js`. What several need stands in chunks.
 * `origin`: the folder that the sources see in place of `<root>/src` when they ask where they are (`import.meta.url`).
 * `format`: `esm`, `cjs`, or `scripts`: modules that load scripts, some of them only when they are asked for.
 */
export async function bundle(root, entries, folder, origin = folder, format = 'esm') {
  const source = join(root, 'src');
  const isScripts = format === 'scripts';
  const late = isScripts ? lateEntries(source) : [];
  const joined = await rolldown({
    input: {
      ...entries,
      ...Object.fromEntries(late.map((name) => [name, join(source, `${name}.ts`)])),
    },
    platform: 'node',
    ...(isScripts ? { preserveEntrySignatures: 'allow-extension' } : {}),
    external: NOT_JOINED,
    plugins: [
      ...(isScripts ? [loadsWhenAsked(source), asScripts(Object.keys(entries))] : []),
      // The second copy explores nothing, and what makes it small writes characters as they are.
      ...(format === 'cjs' ? [] : [snapshotFields(source), oneByteEach()]),
      staysInPlace(source, folder, origin, format),
    ],
  });
  const { output } = await joined.write({
    dir: folder,
    format,
    entryFileNames: '[name].js',
    chunkFileNames: 'chunks/[name]-[hash].js',
    sourcemap: format !== 'cjs' && 'hidden',
    // The second copy is only run: names stay, for errors and reports tell them.
    minify: format === 'cjs' && { mangle: false, compress: true, codegen: true },
    sourcemapExcludeSources: true,
    ...(isScripts ? scriptOutput(source) : {}),
  });
  await joined.close();
  for (const { type, fileName, source: map } of output)
    if (type === 'asset' && fileName.endsWith('.map') && !TOLD_SOURCES.test(map))
      rmSync(join(folder, fileName));
  return output.flatMap((chunk) => (chunk.type === 'chunk' ? chunk.moduleIds : []));
}

/** How the modules are written that become scripts. */
function scriptOutput(source) {
  return {
    format: 'esm',
    entryFileNames: ({ name }) => `chunks/${scriptOf(name)}`,
    codeSplitting: chunkGroups(source, protocolEntries(source)),
    // A quarter of what every start would read.
    comments: { jsdoc: false },
  };
}

/** A module that reads a file beside itself finds it from whichever chunk it went to. */
function staysInPlace(source, folder, origin, format) {
  const here =
    format === 'cjs' ? `require('node:url').pathToFileURL(__filename)` : 'import.meta.url';
  return {
    name: 'stays-in-place',
    transform(code, id) {
      if (!id.startsWith(source + sep) || !code.includes('import.meta.url')) return null;
      const place = join(origin, relative(source, id)).replace(/\.ts$/, '.js');
      return unmoved(code.replaceAll('import.meta.url', `__placeOf(${JSON.stringify(place)})`));
    },
    renderChunk(code, { fileName }) {
      const from = dirname(join(folder, fileName));
      const url = (_, place) => {
        const path = posixPath(relative(from, JSON.parse(place)));
        return `new URL(${JSON.stringify(path.startsWith('.') ? path : `./${path}`)}, ${here}).href`;
      };
      return code.includes('__placeOf(')
        ? unmoved(code.replace(/__placeOf\(("[^"]+")\)/g, url))
        : null;
    },
  };
}

/** One character beyond Latin-1 makes V8 keep a file with two bytes for each: a megabyte and more, in every thread. */
function oneByteEach() {
  const escaped = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return {
    name: 'one-byte-each',
    renderChunk(code) {
      if (/String\.raw`[^`]*[^\0-\x7f]/.test(code))
        throw new Error('a String.raw holds more than ASCII, which cannot be escaped there');
      const plain = code.replaceAll(/[^\0-\x7f]/g, escaped);
      return plain === code ? null : unmoved(plain);
    },
  };
}

/** No line has moved: the source map holds as it is. */
const unmoved = (code) => ({ code, map: null });

/** Makes a module of a source file that the package does not ship, and of all that it imports. Returns where it is. */
export async function buildSource(root, file) {
  const folder = join(root, 'node_modules', '.cache', 'splitbrain-tools');
  const name = relative(root, file)
    .replace(/\.ts$/, '')
    .replaceAll(/[^a-z]+/gi, '-');
  await bundle(root, { [name]: file }, folder, join(root, 'src'));
  return pathToFileURL(join(folder, `${name}.js`)).href;
}

/** The exports of such a file. */
export async function importSource(root, file) {
  return import(`${await buildSource(root, file)}?${Date.now()}`);
}

/** Writes the licences of the packages that `moduleIds` come from: their text goes where their code goes. */
export function writeLicences(moduleIds, file) {
  const folders = new Set(
    moduleIds.flatMap((id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(posixPath(id)) ?? []),
  );
  const texts = [...folders].sort().map((folder) => {
    const { name, version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    return `${name} ${version}\n\n${licenceIn(folder)}`;
  });
  writeFileSync(file, `${texts.join(`\n\n${'-'.repeat(80)}\n\n`)}\n`);
}

/** A file of its own, or the end of the README. */
function licenceIn(folder) {
  const names = readdirSync(folder);
  const own = names.find((name) => /^licen[cs]e/i.test(name));
  if (own !== undefined) return readFileSync(join(folder, own), 'utf8').trim();
  const readme = names.find((name) => /^readme/i.test(name)) ?? 'package.json';
  const text = /^licen[cs]e\b[^]*/im.exec(readFileSync(join(folder, readme), 'utf8'))?.[0];
  if (text === undefined) throw new Error(`${folder} has no licence to ship with its code`);
  return text.trim();
}

const posixPath = (path) => path.split(sep).join(posix.sep);
