// Overview: Builds the consistency matrix by fuzzing each store preset (`store-rows.ts`) against
// each guarantee.

import { findConsistency, impliedBy } from '../../checker/index.ts';
import { expandNames, PROTOCOLS, runScenario } from '../../scenario/index.ts';
import { compileDocument, type ScenarioDocument } from '../../search/index.ts';
import { hasReplicas, RARE_SEEDS, type StoreRow } from './store-rows.ts';

/**
 * The guarantees that each store is checked for. The last two are invariants, whose names differ by
 * protocol.
 */
export const COLUMNS = [
  'linearizable',
  'sequential',
  'causal',
  'pram',
  'read-your-writes',
  'monotonic-reads',
  'converges',
  'keeps writes',
] as const;

export type Column = (typeof COLUMNS)[number];

const INVARIANTS: Readonly<Record<string, Partial<Record<Column, string>>>> = {
  replication: { converges: 'copies-agree', 'keeps writes': 'acknowledged-kept' },
  raft: { converges: 'logs-converge', 'keeps writes': 'committed-never-removed' },
  tiers: { 'keeps writes': 'promises-kept' },
  'multi-paxos': { converges: 'servers-catch-up', 'keeps writes': 'chosen-survives' },
};

/** Returns the property that checks a column in this protocol, or null if there is none. */
export function getColumnProperty(column: Column, protocol: string): string | null {
  if (column === 'converges' || column === 'keeps writes')
    return INVARIANTS[protocol]?.[column] ?? null;
  return findConsistency(column)!;
}

/**
 * Puts a store into a scenario that checks every column, even those that the store does not
 * guarantee.
 */
function storeDocument(base: ScenarioDocument, row: StoreRow): ScenarioDocument {
  const document = { ...base, ...row.set };
  // A property that is expected to fail is checked without exemptions, and does not stop the run.
  const names = [
    ...PROTOCOLS[document.protocol]!.invariants.map(({ name }) => name),
    ...COLUMNS.flatMap((column) => getColumnProperty(column, document.protocol) ?? []),
  ];
  const properties = Object.fromEntries(names.map((name) => [name, 'violated' as const]));
  return { ...document, properties };
}

/**
 * The first seed that violates each column, or null if none does. A column that the protocol cannot
 * check is missing.
 */
export type Broken = Readonly<Partial<Record<Column, string | null>>>;

/** Runs one store in one situation, until every column is violated or the seeds run out. */
export function checkStore(base: ScenarioDocument, row: StoreRow, seeds: Iterable<string>): Broken {
  const document = storeDocument(base, row);
  const scenario = compileDocument({ document, file: `${row.id}.yaml`, protocols: PROTOCOLS });
  const checked = COLUMNS.flatMap((column) => {
    const name = getColumnProperty(column, document.protocol);
    return name === null ? [] : [{ column, name }];
  });
  const broken: Partial<Record<Column, string | null>> = {};
  for (const { column } of checked) broken[column] = null;
  for (const seed of seeds) {
    const { properties } = runScenario(scenario, { seed });
    for (const { column, name } of checked)
      if (properties.some((one) => one.name === name && one.verdict === 'violated'))
        broken[column] ??= seed;
    if (checked.every(({ column }) => broken[column] !== null)) break;
  }
  return broken;
}

/** A store's violations in each situation, its availability and its latency. */
export interface MeasuredStore {
  readonly row: StoreRow;
  readonly broken: readonly Broken[];
  /** Null if the store has no replicas to partition. */
  readonly divided: PartitionResult | null;
  /** Null for a tiered store, whose servers are all in one location. */
  readonly cost: StoreCost | null;
}

/** Measures one row of the matrix. */
export function measureStore(
  situations: readonly ScenarioDocument[],
  row: StoreRow,
  seeds: readonly string[],
): MeasuredStore {
  return {
    row,
    broken: situations.map((base) =>
      checkStore(base, row, [...seeds, ...(RARE_SEEDS[row.id] ?? [])]),
    ),
    divided: hasReplicas(row) ? partitionStore(row, '1') : null,
    cost: row.set['protocol'] === 'tiers' ? null : measureStoreCost(row, '1'),
  };
}

/** The scenarios that every store runs in: no faults, a partition, and crashing servers. */
export const SITUATIONS = ['store-in-calm', 'store-in-a-partition', 'store-with-dying-servers'];

/** Returns the weakest violated levels, each with its seed. */
export function listWeakestViolations(broken: Broken): readonly (readonly [Column, string])[] {
  return COLUMNS.flatMap((column) => {
    const seed = broken[column];
    if (typeof seed !== 'string') return [];
    const level = findConsistency(column);
    const weaker: readonly unknown[] = level === undefined ? [] : impliedBy(level);
    const isExplained = COLUMNS.some(
      (other) => weaker.includes(findConsistency(other)) && typeof broken[other] === 'string',
    );
    return isExplained ? [] : [[column, seed] as const];
  });
}

/** The availability on each side of a long partition, and whether the history was linearizable. */
export interface PartitionResult {
  readonly isLinearizable: boolean;
  readonly largerSide: number;
  readonly smallerSide: number;
}

const TIMEOUT_MS = 100;

/**
 * Partitions the store. The first server, which is the leader if there is one, is on the minority
 * side with half of the clients.
 */
export function partitionStore(row: StoreRow, seed: string): PartitionResult {
  const topology = (row.set['topology'] ?? { servers: 3 }) as ScenarioDocument['topology'];
  const servers = expandNames(topology.servers, 'n');
  const smaller = servers.slice(0, Math.max(1, (servers.length - 1) >> 1));
  const larger = servers.slice(smaller.length);
  const config = (row.set['config'] ?? {}) as Readonly<Record<string, unknown>>;
  const document: ScenarioDocument = {
    name: 'divided',
    title: 'divided',
    protocol: 'replication',
    ...row.set,
    topology: { servers, clients: 4 },
    config: {
      ...config,
      operationTimeout: `${TIMEOUT_MS}ms`,
      attemptTimeout: `${TIMEOUT_MS / 2}ms`,
    },
    network: { latency: ['1ms', '10ms'] },
    duration: '6s',
    liveness: 'none',
    workload: { mix: { read: 2, write: 1 }, keys: 2, think: ['5ms', '20ms'] },
    faults: [
      {
        id: 'cut',
        at: '2s',
        for: '4s',
        kind: 'partition',
        groups: [
          [...smaller, 'c1', 'c2'],
          [...larger, 'c3', 'c4'],
        ],
      },
    ],
    properties: { linearizable: 'violated' },
  };
  const scenario = compileDocument({ document, file: `${row.id}.yaml`, protocols: PROTOCOLS });
  const { properties, figures } = runScenario(scenario, { seed });
  const getMetric = (name: string): number => figures.find((one) => one.name === name)?.value ?? 0;
  return {
    isLinearizable: properties.find(({ name }) => name === 'linearizable')?.verdict === 'holds',
    largerSide: getMetric('larger-side-availability'),
    smallerSide: getMetric('smaller-side-availability'),
  };
}

/** Median latencies without faults, in simulated time. */
interface StoreCost {
  readonly readUs: number;
  readonly writeUs: number;
}

const [NEAR, FAR] = ['500us', '40ms'];

/** Measures latency with each server in its own data centre, next to one client. */
function measureStoreCost(row: StoreRow, seed: string): StoreCost {
  const topology = (row.set['topology'] ?? { servers: 3 }) as ScenarioDocument['topology'];
  const servers = expandNames(topology.servers, 'n');
  const clients = servers.map((_, index) => `c${index + 1}`);
  const document: ScenarioDocument = {
    name: 'apart',
    title: 'apart',
    protocol: 'replication',
    ...row.set,
    topology: { servers, clients },
    network: {
      latency: FAR,
      links: servers.flatMap((server, index) => [
        { from: clients[index]!, to: server, latency: NEAR },
        { from: server, to: clients[index]!, latency: NEAR },
      ]),
    },
    disk: { sync: '1ms' },
    duration: '10s',
    liveness: 'none',
    workload: { mix: { read: 1, write: 1 }, keys: 2, think: ['5ms', '20ms'] },
    properties: { linearizable: 'violated' },
  };
  const scenario = compileDocument({ document, file: `${row.id}.yaml`, protocols: PROTOCOLS });
  const { figures } = runScenario(scenario, { seed });
  const getMetric = (name: string): number => figures.find((one) => one.name === name)?.value ?? 0;
  return { readUs: getMetric('read-latency-median'), writeUs: getMetric('write-latency-median') };
}
