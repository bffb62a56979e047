// Fails on an import against the layer order of ARCHITECTURE.md or past the index.ts of a layer or
// a protocol, on an import cycle, and if the core imports code for services. `npm run lint` runs it.
import { readdirSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';

import { isForServices, LAYERS, SCENARIO_LAYERS, SEAMS } from '../build/layers.mjs';

/** Imports that the order would allow, but the design does not. */
const INDEPENDENT = {
  // The checker also runs on histories of real systems, without a simulator.
  history: ['node-internals/host', 'sim'],
  checker: ['node-internals/host', 'sim'],
  // Simulated processes and servers communicate only through simulated TCP.
  'services/runtime': ['history', 'checker', 'redis', 'protocols'],
  'services/servers': ['services/runtime'],
};

/** Folders of `protocols` that other protocols may import file by file. */
const SHARED = ['protocols/kit', 'protocols/transactions/common'];

const isInside = (file, folder) => file.startsWith(`${folder}/`);
const findLayer = (file, layers = LAYERS) => layers.find((layer) => isInside(file, layer));

/** The index of `scenario` is above all its folders. */
const SCENARIO_INDEX = 'scenario/index.ts';
const SCENARIO_ORDER = [...SCENARIO_LAYERS, SCENARIO_INDEX];
const findScenarioLayer = (file) =>
  file === SCENARIO_INDEX ? file : findLayer(file, SCENARIO_LAYERS);
const isPlaced = (file) =>
  (isInside(file, 'scenario') ? findScenarioLayer(file) : findLayer(file)) !== undefined;

const root = process.argv[2] ?? 'src';
const files = readdirSync(root, { recursive: true })
  .map((file) => String(file).replaceAll(sep, '/'))
  .filter((file) => file.endsWith('.ts'));

/** A protocol is the outermost folder under `protocols` that has an `index.ts`. */
const protocols = files
  .filter((file) => /^protocols\/.+\/index\.ts$/.test(file))
  .map((file) => posix.dirname(file))
  .sort();
const findProtocol = (file) => protocols.find((folder) => isInside(file, folder));

/** The index of `protocols` leaves the protocols out, because they are loaded by name. */
const isBehindIndex = (target, layer) =>
  target !== `${layer}/index.ts` && (layer !== 'protocols' || isInside(target, 'protocols/kit'));

function checkImport({ file, target, isDynamic }) {
  const [from, to] = [findLayer(file), findLayer(target)];
  const isUpward = LAYERS.indexOf(to) > LAYERS.indexOf(from);
  if (isUpward || INDEPENDENT[from]?.includes(to))
    return `src/${file} imports src/${target}, but ${from} may not import ${to}`;
  if (from !== to && to !== undefined && !isDynamic && isBehindIndex(target, to))
    return `src/${file} imports src/${target}: export it from src/${to}/index.ts and import that`;
  const [inner, other] = [findScenarioLayer(file), findScenarioLayer(target)];
  if (inner !== undefined && SCENARIO_ORDER.indexOf(other) > SCENARIO_ORDER.indexOf(inner))
    return `src/${file} imports src/${target}, but ${inner} may not import ${other}`;
  const protocol = findProtocol(target);
  if (
    from === 'protocols' &&
    protocol !== undefined &&
    protocol !== findProtocol(file) &&
    !SHARED.includes(protocol) &&
    target !== `${protocol}/index.ts`
  )
    return `src/${file} imports src/${target}: import another protocol through its index.ts`;
  return null;
}

const IMPORT =
  /\b(?:(?:import|export) (type )?(\{[^}]*\}|\*(?: as \w+)?|\w+) from|from|import\s*(\()?)\s*['"](\.[^'"]+)['"]/g;

function listImports(file) {
  const text = readFileSync(posix.join(root, file), 'utf8');
  return Array.from(text.matchAll(IMPORT), ([, type, clause, parenthesis, path]) => ({
    file,
    target: posix.join(posix.dirname(file), path),
    names: listValueNames(clause),
    isType: type !== undefined,
    isDynamic: parenthesis !== undefined,
  }));
}

/** Returns each value in `{ a, b as c }` with both of its names, or null for a whole module. */
function listValueNames(clause) {
  if (!clause?.startsWith('{')) return null;
  return Array.from(clause.matchAll(/(type )?([\w$]+)(?: as ([\w$]+))?/g))
    .filter(([, type]) => type === undefined)
    .map(([, , name, alias = name]) => ({ name, alias }));
}

const isLayerIndex = (file) => file === `${findLayer(file)}/index.ts`;

/** The build skips the index of a layer, so an import loads only the files that define its names. */
function listLoadedFiles({ target, names }, indexExports) {
  if (!isLayerIndex(target) || isForServices(target)) return [target];
  const isImported = ({ alias }) => names?.some(({ name }) => name === alias) ?? true;
  return indexExports
    .filter((one) => one.file === target && (one.names?.some(isImported) ?? true))
    .flatMap((one) => listLoadedFiles(one, indexExports));
}

function checkCore(imports) {
  const eager = imports.filter(({ isType, isDynamic }) => !isType && !isDynamic);
  const indexExports = eager.filter(({ file }) => isLayerIndex(file));
  return eager
    .filter(({ file }) => !isForServices(file) && !isLayerIndex(file))
    .filter(({ file, names }) => !SEAMS.includes(file) || names !== null)
    .flatMap((one) =>
      listLoadedFiles(one, indexExports)
        .filter(isForServices)
        .map(
          (loaded) =>
            `src/${one.file} imports src/${loaded}, which a protocol's run must not load: use loadServices() or import()`,
        ),
    );
}

/** Returns the groups of files that import each other, with Tarjan's algorithm. */
function findCycles(imports) {
  const graph = new Map(files.map((file) => [file, []]));
  for (const { file, target } of imports) graph.get(file).push(target);
  const [order, stack, groups] = [new Map(), [], []];
  function visit(file) {
    const [own, depth] = [order.size, stack.push(file) - 1];
    order.set(file, own);
    const reached = (graph.get(file) ?? []).map((target) => order.get(target) ?? visit(target));
    const lowest = Math.min(own, ...reached);
    if (lowest === own) {
      groups.push(stack.splice(depth));
      for (const member of groups.at(-1)) order.set(member, Infinity);
    }
    return lowest;
  }
  for (const file of files) if (!order.has(file)) visit(file);
  return groups.filter((group) => group.length > 1);
}

const imports = files.flatMap(listImports);
const spansFolders = (group) => new Set(group.map(posix.dirname)).size > 1;
const problems = [
  ...files
    .filter((file) => !isPlaced(file))
    .map((file) => `src/${file} is in no layer: see ARCHITECTURE.md`),
  ...imports.flatMap((one) => checkImport(one) ?? []),
  ...checkCore(imports),
  ...findCycles(imports.filter(({ isType }) => !isType)).map(
    (group) => `these files import each other at run time: ${group.join(', ')}`,
  ),
  ...findCycles(imports.filter(({ isDynamic }) => !isDynamic))
    .filter(spansFolders)
    .map((group) => `these files in different folders import each other: ${group.join(', ')}`),
];

for (const problem of problems) console.error(problem);
process.exitCode = problems.length > 0 ? 1 : 0;
