// Fails on an import against the one direction of ARCHITECTURE.md, on a cycle, and on a deep import into a foreign
// protocol. Run by `npm run layers` and `npm run lint`.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize, sep } from 'node:path';

/** For every room, the rooms it may import from (itself always). */
const allowed = {
  // Loads the built package; no source imports it.
  start: [],
  text: [],
  wire: [],
  // The host's private functions that the engine needs.
  'node-internals/host': [],
  'sim/engine': ['node-internals/host'],
  'sim/network': ['sim/engine'],
  // Latency distributions are the network's; a sync takes time as a message does.
  'sim/storage': ['sim/engine', 'sim/network'],
  // So is the time that a message takes of a server.
  'sim/capacity': ['sim/engine', 'sim/network'],
  // What systems under load are made of: plain classes that are given a clock and a stream of chance.
  load: ['sim/engine', 'sim/network', 'sim/capacity'],
  // Of services, faults wait for requests.
  'sim/faults': ['sim/engine', 'sim/network', 'sim/storage', 'sim/tcp'],
  'sim/tcp': ['sim/engine', 'sim/network'],
  'sim/files': ['sim/engine', 'sim/storage'],
  // Unmodified Node services in the simulated world.
  // Threads of the host that a run waits for.
  threads: ['sim/engine'],
  // Fingerprints of the user's files that runs depend on.
  inputs: ['sim/engine'],
  // Node's own library on simulated bindings.
  'node-internals': ['inputs', 'node-internals/host', 'wire', 'sim/engine', 'sim/tcp', 'sim/files'],
  process: [
    'inputs',
    'node-internals/host',
    'node-internals',
    'text',
    'wire',
    'threads',
    'sim/engine',
    'sim/network',
    'sim/storage',
    'sim/tcp',
    'sim/files',
  ],
  // Servers beside these services, on simulated TCP.
  servers: [
    'inputs',
    'load',
    'text',
    'wire',
    'threads',
    'sim/engine',
    'sim/network',
    'sim/storage',
    'sim/tcp',
    'protocols',
  ],
  history: ['text'],
  verdict: [],
  checker: ['text', 'history', 'verdict'],
  protocols: [
    'sim/engine',
    'sim/network',
    'sim/storage',
    'sim/capacity',
    'load',
    'sim/faults',
    'history',
    'verdict',
    // A protocol of people's own brings the specification that judges it.
    'checker',
  ],
  // What a run's clients saw, as figures.
  measures: ['history', 'checker', 'protocols', 'sim/engine', 'sim/network'],
  scenario: [
    'text',
    'wire',
    'verdict',
    'sim/engine',
    'sim/network',
    'sim/storage',
    'sim/capacity',
    'load',
    'sim/faults',
    'history',
    'checker',
    'protocols',
    'measures',
    'process',
    'servers',
    'sim/tcp',
    'sim/files',
  ],
};
const below = Object.keys(allowed).filter((room) => room !== 'start');
allowed.campaign = below;
allowed.report = [...below, 'campaign'];
// The report's page runs in a browser; Node reaches it only as the file that the build makes of it.
allowed.page = [...below, 'campaign', 'report'];
allowed.cli = [...below, 'campaign', 'report', 'public'];
allowed.public = [...below, 'campaign', 'report'];

const roomOf = (file) => {
  const parts = file.split(sep);
  if (parts.length === 1) return 'public';
  if (parts[0] === 'node-internals' && parts[1] === 'host') return 'node-internals/host';
  return parts[0] === 'sim' ? `sim/${parts[1]}` : parts[0];
};
const list = (dir) =>
  readdirSync(dir, { recursive: true })
    .map(String)
    .filter((file) => file.endsWith('.ts'));

const problems = [];
// Imports that exist at run time: `import type` obeys the direction, but cannot make a cycle of modules.
const graph = new Map();
for (const file of list('src')) {
  const text = readFileSync(join('src', file), 'utf8');
  const imports = [...text.matchAll(/(?:\bfrom|\bimport)\s*\(?\s*['"](\.[^'"]+)['"]/g)].map(
    (match) => normalize(join(dirname(file), match[1])),
  );
  const typeOnly = [...text.matchAll(/\bimport type [^;]*?from '(\.[^']+)'/g)].map((match) =>
    normalize(join(dirname(file), match[1])),
  );
  graph.set(
    file,
    imports.filter((target) => !typeOnly.includes(target)),
  );
  const room = roomOf(file);
  if (!(room in allowed)) problems.push(`unknown room: src/${file} (rooms: ARCHITECTURE.md)`);
  for (const target of imports) {
    const other = roomOf(target);
    if (room !== other && !allowed[room]?.includes(other))
      problems.push(
        `forbidden import: src/${file} -> src/${target} (${room} may not see ${other})`,
      );
    const [a, b] = [file.split(sep), target.split(sep)];
    const foreign = a[0] === 'protocols' && b[0] === 'protocols' && b.length > 2 && a[1] !== b[1];
    if (foreign && b.at(-1) !== 'index.ts')
      problems.push(
        `a protocol sees another only through its index.ts: src/${file} -> src/${target}`,
      );
  }
}

const state = new Map();
const visit = (file, path) => {
  state.set(file, 'open');
  for (const target of graph.get(file) ?? []) {
    if (state.get(target) === 'open')
      problems.push(`cycle: ${[...path.slice(path.indexOf(target)), target].join(' -> ')}`);
    else if (!state.has(target)) visit(target, [...path, target]);
  }
  state.set(file, 'done');
};
for (const file of graph.keys()) if (!state.has(file)) visit(file, [file]);

for (const problem of problems) console.error(problem);
process.exitCode = problems.length > 0 ? 1 : 0;
