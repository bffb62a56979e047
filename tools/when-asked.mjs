// Keeps out of what every command and every test loads what few of them need: the protocols, of which a run needs one or two of the
// fifteen, and the modules listed here. The sources import all of it as they import anything.
import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

import { parseAst } from 'rolldown/parseAst';

import { scriptOf } from './scripts.mjs';

/** Each is loaded, with what it alone needs, when one of its functions is first called. They export nothing but functions. */
const LATE = [
  // YAML and zod, which people's own nodes do without.
  'scenario/compile/compile',
  'scenario/compile/settings',
  'scenario/compile/nemesis-entry',
  'scenario/compile/service-file',
  'search/documents/document',
  'testing/modules/own-modules',
  'testing/modules/runner-globals',
  'testing/test-document',
  // Many runs, and what becomes of one that failed.
  'search/campaign/campaign',
  'search/shrink/shrink',
  'testing/explain-seed',
  'search/mutants/explore-hunt',
  'search/mutants/zoo',
  'testing/test-failure',
  // Most runs are judged by linearizability alone, or by their invariants.
  'checker/check',
  'checker/transactions/check-transactions',
  'checker/consistency/lattice/check-all',
  'checker/work-budgets',
  'history/formats/read-history',
];

const REGISTRY = 'scenario/registry.ts';
const IMPORTS =
  /^import \{ (\w+) \} from '\.\.\/(protocols\/(?:[\w-]+\/)?([\w-]+)\/index)\.ts';$/gm;
const STAND_IN = '\0late:';

/** Entries of their own, so that each can be loaded by itself. */
export function lateEntries(source) {
  return [...LATE, ...protocolEntries(source)];
}

export function protocolEntries(source) {
  const registry = readFileSync(join(source, REGISTRY), 'utf8');
  return Array.from(registry.matchAll(IMPORTS), ([, , entry]) => entry);
}

/** A plugin for the bundler. */
export function loadsWhenAsked(source) {
  const guard = JSON.stringify(join(source, 'sim/guard/guard.ts'));
  const head = `import { AmbientGuard } from ${guard};`;
  return {
    name: 'loads-when-asked',
    resolveId(specifier, importer) {
      if (importer === undefined || !specifier.startsWith('.')) return null;
      const file = relative(source, join(importer, '..', specifier));
      const entry = file.replaceAll(sep, '/').replace(/\.ts$/, '');
      return LATE.includes(entry) ? STAND_IN + entry : null;
    },
    load(id) {
      return id.startsWith(STAND_IN) ? head + standIn(source, id.slice(STAND_IN.length)) : null;
    },
    transform(code, id) {
      return id === join(source, REGISTRY) ? { code: head + withGetters(code), map: null } : null;
    },
  };
}

/** The first call may come in the middle of a run, which lets nobody read files. */
const loading = (entry) => `AmbientGuard.whileLoading(() => __load('${scriptOf(entry)}'))`;

function standIn(source, entry) {
  const file = join(source, `${entry}.ts`);
  const { body } = parseAst(readFileSync(file, 'utf8'), { lang: 'ts' }, file);
  const values = body.filter(
    ({ type, exportKind }) => /^Export/.test(type) && exportKind !== 'type',
  );
  const functions = values.map(({ declaration }) => {
    if (!/^(?:FunctionDeclaration|TSDeclareFunction)$/.test(declaration?.type))
      throw new Error(
        `src/${entry}.ts is loaded late (tools/when-asked.mjs): export only functions`,
      );
    const { name } = declaration.id;
    return `export function ${name}(...args) { return (late ??= ${loading(entry)}).${name}(...args); }`;
  });
  return ['let late;', ...new Set(functions)].join('\n');
}

const NAMES = { 'two-phase': 'commit', queue: 'messaging' };

/** Folders are named as their protocols, except for `NAMES`. */
function withGetters(registry) {
  let code = registry;
  for (const [line, name, entry, protocol] of registry.matchAll(IMPORTS)) {
    const listed = `[${name}.name]: ${name},`;
    if (!code.includes(listed)) throw new Error(`${REGISTRY} does not list ${listed}`);
    code = code
      .replace(line, `let ${name};`)
      // Once: to load takes the guard out of its place, and every run asks.
      .replace(
        listed,
        `get '${NAMES[protocol] ?? protocol}'() { return (${name} ??= ${loading(entry)}.${name}); },`,
      );
  }
  return code;
}
