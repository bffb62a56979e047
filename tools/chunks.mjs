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
  'api/index',
  'testing/modules/module-hooks',
  'scenario/compile/compile',
  'checker/check',
  'checker/consistency/lattice/check-all',
];

/** Of what only the library begins with, protocols and campaigns get their share apart: else one function would bring all of it. */
const LIBRARY_ALONE = 1 << BEGINNINGS.indexOf('api/index');
const CAMPAIGNS = [
  'cli/inputs/load-own-code',
  'cli/commands/fuzz',
  'search/campaign/campaign',
  'search/pool/worker',
];

/** For the bundler: which modules stand together in one file. `protocols`: their entries. */
export function chunkGroups(source, protocols) {
  let needs = null;
  const name = (id, bundler) => {
    needs ??= [...BEGINNINGS.map((entry) => [entry]), protocols, CAMPAIGNS].map((entries) =>
      neededBy(
        entries.map((entry) => join(source, `${entry}.ts`)),
        bundler,
      ),
    );
    const who = needs.reduce((bits, needed, at) => (needed.has(id) ? bits | (1 << at) : bits), 0);
    const isImported = bundler.getModuleInfo(id).importers.length > 0;
    const beginners = who % (1 << BEGINNINGS.length);
    if (beginners === 0 || !isImported) return null;
    return `part${beginners === LIBRARY_ALONE ? who : beginners}`;
  };
  return { groups: [{ name, debugName: 'parts' }], includeDependenciesRecursively: false };
}

/** The files, and what they import, directly or not. */
function neededBy(files, bundler) {
  const needed = new Set(files);
  // A set also visits what is added meanwhile.
  for (const each of needed)
    for (const imported of bundler.getModuleInfo(each)?.importedIds ?? []) needed.add(imported);
  return needed;
}
