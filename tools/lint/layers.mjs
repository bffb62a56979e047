// Fails on an import against the layer order of ARCHITECTURE.md or past the index.ts of a layer or
// a protocol, on an import cycle, and if a protocol's run or a test of the core needs `src/services`.
// `npm run lint` runs it.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';

import { CORE, INNER_LAYERS, LAYERS } from '../build/layers.mjs';

/** Imports that the order would allow, but the design does not. */
const INDEPENDENT = {
  // The checker also runs on histories of real systems, without a simulator.
  history: ['sim/host', 'sim'],
  checker: ['sim/host', 'sim'],
  // Simulated processes and servers communicate only through simulated TCP.
  'services/runtime': ['history', 'checker', 'redis', 'protocols', 'scenario', 'search', 'report'],
  'services/servers': ['services/runtime', 'scenario', 'search', 'report'],
};

/** Folders of `protocols` that other protocols may import file by file. */
const SHARED = ['protocols/kit', 'protocols/transactions/common'];

/** These layers build on the details of a run, so they may import these past their `index.ts`. */
const OPEN_TO = {
  services: ['scenario', 'search', 'report'],
  'services/testing': ['services'],
  'services/discovery': ['services'],
  page: ['report'],
};

/** Only these load `services` as soon as they are imported. Other files use `import()`. */
const WITH_SERVICES = [
  'services',
  'api',
  'cli/search/presets.ts',
  'bench/speed/services-bench.ts',
  'bench/speed/topology-bench.ts',
  ...['doctor', 'init', 'selfcheck'].flatMap((name) => [`cli/${name}`, `cli/commands/${name}.ts`]),
];

const isInside = (file, folder) => file === folder || file.startsWith(`${folder}/`);
const findLayer = (file) =>
  LAYERS.filter((layer) => isInside(file, layer)).sort((a, b) => b.length - a.length)[0];

/** Lists the parts of the file's layer in their order. The index is above all its folders. */
const listParts = (layer) =>
  INNER_LAYERS[layer] && [...INNER_LAYERS[layer], 'index.ts'].map((part) => `${layer}/${part}`);
const findPart = (file) => listParts(findLayer(file))?.find((part) => isInside(file, part));
const isPlaced = (file) =>
  (findLayer(file) in INNER_LAYERS ? findPart(file) : findLayer(file)) !== undefined;

const root = process.argv[2] ?? 'src';
const listSources = (folder) =>
  readdirSync(posix.join(root, folder), { recursive: true })
    .map((file) => String(file).replaceAll(sep, '/'))
    .filter((file) => file.endsWith('.ts'));
const files = listSources('.');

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
  const isOpen = from === to || to === undefined || isDynamic || OPEN_TO[from]?.includes(to);
  if (!isOpen && isBehindIndex(target, to))
    return `src/${file} imports src/${target}: export it from src/${to}/index.ts and import that`;
  const [inner, other] = [findPart(file), findPart(target)];
  if (inner !== undefined && listParts(from).indexOf(other) > listParts(from).indexOf(inner))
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
  /\b(?:(?:import|export) (type )?(?:\{[^}]*\}|\*(?: as \w+)?|\w+) from|from|import\s*(\()?)\s*['"](\.[^'"]+)['"]/g;

function listImports(file) {
  const text = readFileSync(posix.join(root, file), 'utf8');
  return Array.from(text.matchAll(IMPORT), ([, type, parenthesis, path]) => ({
    file,
    target: posix.join(posix.dirname(file), path),
    isType: type !== undefined,
    isDynamic: parenthesis !== undefined,
  }));
}

const loadsServices = (file) => WITH_SERVICES.some((path) => isInside(file, path));

function checkEagerImport({ file, target, isType, isDynamic }) {
  return isType || isDynamic || loadsServices(file) || !loadsServices(target)
    ? null
    : `src/${file} imports src/${target}, which a protocol's run must not load: use import()`;
}

/** Follows the imports of the core's tests, which must run without `src/services`. */
function checkCoreTests() {
  const tests = CORE.map((layer) => `../test/${layer}`)
    .filter((folder) => existsSync(posix.join(root, folder)))
    .flatMap((folder) => listSources(folder).map((file) => `${folder}/${file}`));
  const origins = new Map(tests.map((test) => [test, test]));
  const found = [];
  for (const [file, test] of origins)
    for (const { target: path } of listImports(file)) {
      const target = posix.relative(root, posix.join(root, path));
      if (isInside(target, 'services'))
        found.push(
          `${test.slice(3)} needs src/${target}: move the test to test/services or test/cli`,
        );
      else if (
        !origins.has(target) &&
        target.endsWith('.ts') &&
        existsSync(posix.join(root, target))
      )
        origins.set(target, test);
    }
  return found;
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
  ...imports.flatMap((one) => checkImport(one) ?? checkEagerImport(one) ?? []),
  ...checkCoreTests(),
  ...findCycles(imports.filter(({ isType }) => !isType)).map(
    (group) => `these files import each other at run time: ${group.join(', ')}`,
  ),
  ...findCycles(imports.filter(({ isDynamic }) => !isDynamic))
    .filter(spansFolders)
    .map((group) => `these files in different folders import each other: ${group.join(', ')}`),
];

for (const problem of problems) console.error(problem);
process.exitCode = problems.length > 0 ? 1 : 0;
