/** The folders of `src`, lowest first. Each may import only the folders before it. */
export const LAYERS = [
  'util',
  'node-internals/host',
  'sim',
  'history',
  'checker',
  'resilience',
  'redis',
  'protocols',
  'project/files',
  'services/wire',
  'services/threads',
  'node-internals',
  'services/runtime',
  'services/servers',
  'services/queries',
  'project',
  'scenario',
  'search',
  'report',
  'testing',
  'discovery',
  'api',
  'bench',
  'cli',
];

/** The folders of `src/scenario`, in the same way. They have no `index.ts` of their own. */
export const SCENARIO_LAYERS = [
  'model',
  'extend',
  'metrics',
  'spec',
  'compile',
  'monitors',
  'run',
  'checks',
  'runner',
  'services/activity',
  'services/lifecycle',
  'services/checks',
  'services/invariants',
  'services/auto',
  'services/systematic',
  'services/resilience',
  'services/experiments',
  'adapters',
  'define',
  'seam',
].map((folder) => `scenario/${folder}`);

/** The folders and files of `src` that a protocol's run must not load. The rest is the core. */
const SERVICES_HALF = [
  'node-internals',
  'services',
  'project',
  'scenario/spec/json-schema.ts',
  'scenario/spec/service-schema.ts',
  'scenario/services',
  'scenario/adapters',
  'scenario/define',
  'search/shrink/services',
  'report/story',
  'testing',
  'discovery',
  'api',
  'bench/speed/services-bench.ts',
  'bench/speed/topology-bench.ts',
  ...['doctor', 'init', 'selfcheck'].flatMap((name) => [`cli/${name}`, `cli/commands/${name}.ts`]),
];

/** @param file A path from `src`, with forward slashes. */
export const isForServices = (file) =>
  !file.startsWith('node-internals/host/') &&
  SERVICES_HALF.some((path) => file === path || file.startsWith(`${path}/`));

/** The only files of the core that may import the other half. The build defers their `import *`. */
export const SEAMS = [
  'scenario/seam/load-services.ts',
  'search/shrink/load-service-shrinker.ts',
  'report/load-stories.ts',
];
