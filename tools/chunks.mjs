import { join } from 'node:path';

/**
 * What short commands and tests begin with, or ask for next. Modules that the same of these need stand in one file: none of them reads
 * what it does not need, and none opens a hundred files, as it would if every entry and every command counted.
 */
const BEGINNINGS = [
  'cli/main',
  'cli/program',
  'cli/commands/run',
  'cli/commands/check',
  'index',
  'campaign/modules/module-hooks',
  'scenario/compile',
  'checker/check',
  'checker/lattice/check-all',
];

/** For the bundler: which modules stand together in one file. */
export function chunkGroups(source) {
  let needs = null;
  const name = (id, bundler) => {
    needs ??= BEGINNINGS.map((entry) => neededBy(join(source, `${entry}.ts`), bundler));
    const who = needs.reduce((bits, needed, at) => (needed.has(id) ? bits | (1 << at) : bits), 0);
    const isImported = bundler.getModuleInfo(id).importers.length > 0;
    return who === 0 || !isImported ? null : `part${who}`;
  };
  return { groups: [{ name, debugName: 'parts' }], includeDependenciesRecursively: false };
}

/** The file, and what it imports, directly or not. */
function neededBy(file, bundler) {
  const needed = new Set([file]);
  // A set also visits what is added meanwhile.
  for (const each of needed)
    for (const imported of bundler.getModuleInfo(each)?.importedIds ?? []) needed.add(imported);
  return needed;
}
