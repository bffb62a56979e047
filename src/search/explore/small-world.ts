import { isConsistency } from '../../checker/index.ts';
import { getModel, type OperationRequest } from '../../protocols/index.ts';
import {
  CONVERGENCE,
  expandNames,
  NO_EXCEPTIONS,
  OperationSource,
  type Scenario,
} from '../../scenario/index.ts';
import { RandomStreams } from '../../sim/index.ts';
import {
  compileDocument,
  withDocument,
  getRunSubject,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { isSuite } from '../documents/suite.ts';
import { omit } from '../../util/index.ts';
import type { Bounds } from './bounds.ts';
import { getMonitorMemory } from './state-space.ts';
import { StateHasher } from './state-hasher.ts';
import type { Exploration } from './exploration.ts';
import { SYNC_US } from './explored-cluster.ts';

/** Longer than any explored path, and shorter than the latency of an undelivered message. */
const DURATION = '1s';
const NEVER = '1m';

/**
 * Reduces a scenario to its protocol, configuration and bug on `topology`, without timing,
 * randomness or faults. A counterexample is written by adding steps to this document.
 */
function reduceDocument(
  document: ScenarioDocument,
  topology: ScenarioDocument['topology'],
): ScenarioDocument {
  const rest = omit(
    document,
    'faults',
    'nemesis',
    'workload',
    'script',
    'require',
    'properties',
    'clocks',
    'ties',
    'idle',
    'maxEvents',
    'claim',
    'source',
    'baseline',
    'tags',
  );
  return {
    ...rest,
    topology,
    network: { latency: NEVER, ...(document.network?.fifo === true ? { fifo: true } : {}) },
    disk: { sync: `${SYNC_US}us`, unsynced: 'none' },
    duration: DURATION,
    liveness: 'none',
  };
}

/** An exploration and the reduced scenario that it runs. */
export interface SmallWorld {
  readonly subject: Subject;
  readonly exploration: Exploration;
}

/**
 * Builds the exploration of a scenario. The operations come from its script, or else are the first
 * ones that its workload generates.
 * @throws ScenarioError if the configuration needs more servers.
 */
export function createSmallWorld(
  subject: Subject,
  bounds: Bounds,
  size: { readonly servers: number | null; readonly clients: number; readonly seed: string },
): SmallWorld {
  const original = compileDocument(subject);
  // A suite declares properties only to turn their checks on.
  const declared = isSuite(original) ? {} : original.declared;
  const awaited = Object.keys(declared).filter((name) => isExplorable(original, name));
  const small = withDocument(subject, {
    ...reduceDocument(subject.document, reduceTopology(subject, bounds, size)),
    // A counterexample need not have the violations that the scenario expects.
    ...(awaited.length > 0 && {
      runToEnd: true,
      properties: Object.fromEntries(awaited.map((name) => [name, 'holds' as const])),
    }),
  });
  const scenario = compileDocument(small);
  const { ignored = [], constants = [] } = scenario.subject.states ?? {};
  const memory = getMonitorMemory(scenario);
  return {
    subject: small,
    exploration: {
      scenario,
      declared,
      awaited,
      seed: size.seed,
      bounds,
      operations: generateOperations(subject, scenario.clients, bounds.requests, size.seed),
      hasher: new StateHasher(ignored, constants),
      decisive:
        memory === undefined
          ? new StateHasher(ignored, constants, 'decisive')
          : new StateHasher(memory.ignored, [], 'whole'),
      servers: new Map(),
      timers: [],
    },
  };
}

/** A path has no recovery and no end, so only safety properties are checked. */
function isExplorable(scenario: Scenario, property: string): boolean {
  const invariant = scenario.subject.invariants.find(({ name }) => name === property);
  if (invariant !== undefined)
    return (invariant.from ?? invariant.atEnd ?? invariant.isAsync) === undefined;
  return (
    property === NO_EXCEPTIONS ||
    (property !== CONVERGENCE && getModel(scenario.subject) !== null && isConsistency(property))
  );
}

/** Self-driving nodes keep their topology, because it is unknown which nodes they depend on. */
function reduceTopology(
  subject: Subject,
  { requests }: Bounds,
  size: { readonly servers: number | null; readonly clients: number },
): ScenarioDocument['topology'] {
  const { topology } = subject.document;
  if (getRunSubject(subject).selfDriven) return topology;
  const clientNames = expandNames(topology.clients, 'c');
  return {
    servers: size.servers ?? topology.servers,
    clients: requests === 0 ? 0 : Math.min(size.clients, requests, clientNames.length),
  };
}

function generateOperations(
  subject: Subject,
  clients: readonly string[],
  requests: number,
  seed: string,
): OperationRequest[][] {
  const { script, workload, subject: protocol } = compileDocument(subject);
  if (script.length > 0)
    return clients.map((client, index) =>
      script
        .filter((step) => step.client === client || clientIndex(step.client, subject) === index)
        .map(({ f, key, value }) => ({ f, key, value })),
    );
  if (workload === null) return clients.map(() => []);
  const shared = { nextValue: 0, lastSeen: new Map<string, unknown>() };
  const streams = new RandomStreams(seed);
  const sources = clients.map(
    (client) =>
      new OperationSource(
        { ...workload, operations: requests },
        shared,
        streams.get(`workload/${client}/operations`),
        protocol.generateValue,
      ),
  );
  const generated = clients.map((): OperationRequest[] => []);
  for (let round = 0; round < requests; round += 1)
    for (const [client, source] of sources.entries()) generated[client]!.push(source.next()!);
  return generated;
}

function clientIndex(name: string, { document }: Subject): number {
  return expandNames(document.topology.clients, 'c').indexOf(name);
}
