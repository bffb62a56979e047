// Checks the argument of `defineProtocol` at run time, because protocol files are loaded without a
// type check. This does not use zod, so that defining a protocol does not load it.
import { findModelEntry, MODEL_TABLE } from '../../../checker/index.ts';
import { suggest } from '../../../util/index.ts';
import type { PlantedBug } from './bugs.ts';
import type { InvariantDefinition } from './checks.ts';
import { COPIED_MEMBERS } from './flat.ts';
import type { MetricDefinition } from './metrics.ts';
import type { AnyProtocolOptions } from './options.ts';

type Fields = Readonly<Record<string, unknown>>;
type Type = 'function' | 'array' | 'object' | 'string' | 'number' | 'boolean' | 'string or object';
/** The type of each key. A trailing `?` makes the key optional. */
type Shape<Value = Fields> = {
  readonly [Key in keyof Value]-?: undefined extends Value[Key] ? Type | `${Type}?` : Type;
};
type GroupName = Exclude<keyof AnyProtocolOptions, 'name'>;

const GROUPS: { readonly [Name in GroupName]: Shape<NonNullable<AnyProtocolOptions[Name]>> } = {
  config: {
    options: 'object',
    expand: 'function?',
    resolve: 'function?',
    clientKeys: 'array?',
    serverKeys: 'object?',
  },
  monitor: {
    create: 'function',
    observe: 'function?',
    onEvent: 'function?',
    onPhase: 'function?',
    onNodeChange: 'function?',
    onEnd: 'function?',
    needsTrace: 'boolean?',
  },
  nodes: {
    classes: 'object?',
    createServer: 'function',
    createClient: 'function',
    messageTypes: 'array?',
    marks: 'array?',
    onDemandMarks: 'array?',
    createWatchdog: 'function?',
  },
  workload: {
    operations: 'array',
    readOnlyOperations: 'array?',
    operationNouns: 'object?',
    maxConcurrency: 'number?',
    selfDriven: 'boolean?',
    generateValue: 'function?',
    createFinalWrite: 'function?',
    validateOperation: 'function?',
    validateKey: 'function?',
    validateValue: 'function?',
  },
  checks: {
    model: 'string or object?',
    initial: 'function?',
    consistency: 'function?',
    defaultLevel: 'string?',
    listRisks: 'function?',
    withoutModel: 'function?',
    invariants: 'array?',
    checkRun: 'function?',
    witness: 'function?',
    findExemption: 'function?',
    listSkipped: 'function?',
    hasTestedAbort: 'function?',
    listDelayBounds: 'function?',
    findUntriedTiming: 'function?',
  },
  liveness: {
    recovery: 'function?',
    listPending: 'function?',
    describeWait: 'function?',
    listLagging: 'function?',
    countBacklog: 'function?',
    readsAfterPending: 'boolean?',
    quorumCore: 'object?',
    exerciseFeatures: 'function?',
    idleState: 'object?',
  },
  metrics: { definitions: 'object', measure: 'function', series: 'function?' },
  bugs: {
    planted: 'array',
    findConflict: 'function?',
    findObstacle: 'function?',
    combine: 'function?',
  },
  report: {
    product: 'object?',
    view: 'object?',
    createLaneReader: 'function?',
    markTexts: 'object?',
    lockTimeline: 'function?',
  },
  search: {
    campaign: 'object?',
    goals: 'array?',
    fatalFaults: 'function?',
    hasIndependentServers: 'function?',
    requiredNodes: 'array?',
    states: 'object?',
    monitorState: 'object?',
  },
};

const TOP_LEVEL: Shape<AnyProtocolOptions> = {
  name: 'string',
  config: 'object?',
  monitor: 'object?',
  nodes: 'object',
  workload: 'object',
  checks: 'object?',
  liveness: 'object?',
  metrics: 'object?',
  bugs: 'object?',
  report: 'object?',
  search: 'object?',
};

const INVARIANT: Shape<InvariantDefinition> = {
  name: 'string',
  statement: 'string',
  source: 'string',
  atEnd: 'boolean?',
  from: 'string?',
  isAsync: 'boolean?',
  concerns: 'string?',
};

const METRIC: Shape<MetricDefinition> = {
  unit: 'string',
  description: 'string',
  better: 'string?',
};

const BUG: Shape<PlantedBug> = {
  id: 'string',
  mutation: 'string',
  source: 'string',
  caughtBy: 'array',
  needs: 'array',
  rarity: 'string',
  setup: 'object?',
  classes: 'object?',
};

/** Flat members that are derived from a group: the type, and the member that replaces them. */
const DERIVED = {
  parseConfig: ['function?', 'config.resolve'],
  configKeys: ['object?', 'config.options'],
  createMonitor: ['function?', 'monitor.create'],
  createServer: ['function', 'nodes.createServer'],
  createClient: ['function', 'nodes.createClient'],
  model: ['string or object?', 'checks.model'],
  specification: ['object?', 'checks.model'],
  figures: ['function?', 'metrics.measure'],
  figureTable: ['array?', 'metrics.definitions'],
  bugs: ['array?', 'bugs.planted'],
  bugConflict: ['function?', 'bugs.findConflict'],
  findBugObstacle: ['function?', 'bugs.findObstacle'],
} as const;

/** Every flat member with its type and its path in the grouped form. */
const FLAT_MEMBERS = new Map<string, readonly [type: Shape[string], path: string]>([
  ['name', ['string', 'name']],
  ...Object.entries(DERIVED),
  ...Object.entries(COPIED_MEMBERS).flatMap(([group, names]) =>
    names.map((key) => {
      const type = (GROUPS[group as GroupName] as Shape)[key]!.replace('?', '') as Type;
      return [key, [`${type}?`, `${group}.${key}`]] as const;
    }),
  ),
]);

/** `extendProtocol` adds the first two keys, and a module's default export may hold its scenarios. */
const OTHER_FLAT_KEYS = ['basedOn', 'mechanismChecks', 'scenarios'];

const PRODUCT: Shape = { description: 'string', lacks: 'string' };

/** @throws TypeError with the path of the first invalid member */
export function validateOptions(options: AnyProtocolOptions): void {
  const fail = createFail(options);
  checkShape(options, TOP_LEVEL, '', fail);
  for (const [name, shape] of Object.entries(GROUPS)) {
    const group = options[name as GroupName];
    if (group !== undefined) checkShape(group, shape, name, fail);
  }
  const { config, checks, metrics, bugs, nodes, monitor } = options;
  for (const [key, option] of Object.entries<unknown>(config?.options ?? {}))
    if (typeof (option as Fields | null)?.['read'] !== 'function')
      fail(`config.options.${key} is not an option: create it with a function of configOption`);
  for (const [index, invariant] of (checks?.invariants ?? []).entries())
    checkShape(invariant, INVARIANT, `checks.invariants[${index}]`, fail);
  for (const [name, metric] of Object.entries(metrics?.definitions ?? {})) {
    const path = `metrics.definitions.${name}`;
    checkShape(metric, METRIC, path, fail);
    const units = ['us', 'count', 'percent'];
    if (!units.includes(metric.unit))
      fail(`${path}.unit is "${metric.unit}": ${suggest(metric.unit, units)}`);
  }
  for (const [mark, texts] of Object.entries<unknown>(options.report?.markTexts ?? {}))
    if (
      !Array.isArray(texts) ||
      texts.length === 0 ||
      texts.some((text) => typeof text !== 'string')
    )
      fail(
        `report.markTexts.${mark} must be a list of strings: write ['votes', 'votes in {term}']`,
      );
  if (options.report?.product !== undefined)
    checkShape(options.report.product, PRODUCT, 'report.product', fail);
  const classNames = Object.keys(nodes.classes ?? {});
  for (const [index, bug] of (bugs?.planted ?? []).entries()) {
    const path = `bugs.planted[${index}]`;
    checkShape(bug, BUG, path, fail);
    for (const name of Object.keys(bug.classes ?? {}))
      if (!classNames.includes(name))
        fail(`${path}.classes.${name} is not in nodes.classes: ${suggest(name, classNames)}`);
  }
  if (metrics !== undefined && monitor === undefined)
    fail('metrics are read from the monitor, but there is none: add monitor.create');
}

/**
 * Checks the flat form. An unknown key is an error, because a check under it would never run.
 * @throws TypeError
 */
export function validateFlat(definition: object): void {
  const fields = definition as Fields;
  const fail = createFail(fields);
  for (const [key, [type]] of FLAT_MEMBERS) checkType(fields[key] ?? undefined, type, key, fail);
  for (const [key, value] of Object.entries(fields)) {
    if (FLAT_MEMBERS.has(key) || OTHER_FLAT_KEYS.includes(key)) continue;
    if (isGroup(key, value))
      fail(
        `the group "${key}" cannot be mixed with a top-level createServer: move all members into groups, or use the flat members only`,
      );
    fail(`unknown key "${key}": ${suggest(key, [...FLAT_MEMBERS.keys()])}`);
  }
  if (fields['product'] !== undefined) checkShape(fields['product'], PRODUCT, 'product', fail);
}

/** @throws RangeError */
export function validateModelName(model: string, protocol: string): void {
  if (findModelEntry(model) !== undefined) return;
  const known = MODEL_TABLE.map(({ name }) => name);
  throw new RangeError(
    `unknown model "${model}" in protocol ${protocol}: ${suggest(model, known)}`,
  );
}

type Fail = (problem: string) => void;

function createFail(definition: unknown): Fail {
  const name = (definition as Fields | null | undefined)?.['name'];
  const subject = typeof name === 'string' ? `defineProtocol("${name}")` : 'defineProtocol()';
  return (problem) => {
    throw new TypeError(`${subject}: ${problem}`);
  };
}

function isGroup(key: string, value: unknown): boolean {
  if (!Object.hasOwn(GROUPS, key) || getType(value) !== 'object') return false;
  const members = Object.keys(value as Fields);
  return members.length > 0 && members.every((member) => member in GROUPS[key as GroupName]);
}

function checkShape(value: unknown, shape: Shape, path: string, fail: Fail): void {
  checkType(value, 'object', path === '' ? 'the definition' : path, fail);
  const fields = value as Fields;
  const prefix = path === '' ? '' : `${path}.`;
  for (const key of Object.keys(fields))
    if (!Object.hasOwn(shape, key))
      fail(`unknown key "${prefix}${key}": ${suggestKey(key, Object.keys(shape))}`);
  for (const [key, type] of Object.entries(shape)) checkType(fields[key], type, prefix + key, fail);
}

/** Prefers the right place for a flat or misplaced member over a similar key in this place. */
function suggestKey(key: string, known: readonly string[]): string {
  const group = Object.entries(GROUPS).find(([, shape]) => Object.hasOwn(shape, key))?.[0];
  const path = group === undefined ? FLAT_MEMBERS.get(key)?.[1] : `${group}.${key}`;
  return path === undefined ? suggest(key, known) : `did you mean "${path}"?`;
}

function checkType(value: unknown, declared: Shape[string], path: string, fail: Fail): void {
  const type = declared.replace('?', '');
  if (value === undefined) {
    if (type === declared) fail(`${path} is missing: add ${addArticle(type)}`);
    return;
  }
  // `model: null` states that there is no model.
  if (value === null && type === 'string or object') return;
  const actual = getType(value);
  if (!type.split(' or ').includes(actual))
    fail(`${path} must be ${addArticle(type)}, but is ${addArticle(actual)}`);
}

function getType(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

function addArticle(type: string): string {
  if (type === 'null') return type;
  return /^[aeiou]/.test(type) ? `an ${type}` : `a ${type}`;
}
