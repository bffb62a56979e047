/** The folders of `src` that simulate, check, search and report, lowest first. */
export const CORE = [
  'util',
  'upgrade',
  'sim/host',
  'sim',
  'history',
  'checker',
  'resilience',
  'redis',
  'protocols',
  'scenario',
  'search',
  'report',
];

/** The folders of `src/services` that have an `index.ts`, and do not need a scenario. */
const SERVICE_PARTS = [
  'project/files',
  'wire',
  'threads',
  'node-internals',
  'runtime',
  'servers',
  'queries',
  'project',
];

/** All layers of `src`, lowest first. Each may import only the layers before it. */
export const LAYERS = [
  ...CORE,
  'page',
  ...SERVICE_PARTS.map((folder) => `services/${folder}`),
  'services',
  'services/testing',
  'services/discovery',
  'api',
  'bench',
  'cli',
];

/** The folders of a layer, in the same way. They import each other's files directly. */
export const INNER_LAYERS = {
  scenario: [
    'model',
    'extend',
    'metrics',
    'spec',
    'compile',
    'monitors',
    'run',
    'checks',
    'runner',
  ],
  services: [
    'spec',
    'activity',
    'lifecycle',
    'checks',
    'invariants',
    'auto',
    'planned-runs',
    'fault-tolerance',
    'experiments',
    'campaign',
    'shrink',
    'explain-services',
    'adapters',
    'define',
  ],
};
