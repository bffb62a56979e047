import type { ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import type { Fault } from '../../sim/faults/fault.ts';
import type { LinkProfile } from '../../sim/network/link.ts';
import type { DiskOptions } from '../../sim/storage/disk-array.ts';
import { DEFAULT_DISK, DEFAULT_LINK } from './network.ts';
import type { Scenario } from '../scenario.ts';

/** What a program says of a run of its own nodes; all else is as in a scenario file that says nothing of it. */
export interface NodesRun {
  readonly protocol: ProtocolDefinition;
  readonly nodes: readonly string[];
  /** The last of {@link nodes}. */
  readonly clients: readonly string[];
  readonly durationUs: number;
  /** How long the run goes on after the heal; default 0. */
  readonly healUs?: number;
  readonly network?: LinkProfile | undefined;
  readonly links?: Scenario['links'] | undefined;
  readonly disk?: DiskOptions | undefined;
  readonly capacity?: Scenario['capacity'];
  readonly ties?: Scenario['ties'] | undefined;
  readonly faults?: readonly Fault[] | undefined;
  readonly nemesis?: Scenario['nemesis'];
}

/**
 * A scenario made by a program: it has no file, and none of a file's limits.
 * @throws RangeError when clients stand before servers, for nodes are numbered in the order of a scenario: servers, clients; and
 * when a capacity is that of no node.
 */
export function nodesScenario(run: NodesRun): Scenario {
  const { protocol, nodes, clients, durationUs, healUs = 0, disk, capacity } = run;
  const stranger = Object.keys(capacity ?? {}).find((name) => !nodes.includes(name));
  if (stranger !== undefined)
    throw new RangeError(`capacity: no node is called '${stranger}', only ${nodes.join(', ')}`);
  return {
    name: protocol.name,
    title: protocol.name,
    claim: '',
    source: '',
    tags: [],
    file: null,
    defaultSeed: '1',
    protocol,
    bug: null,
    config: {},
    servers: serversOf(nodes, clients),
    clients,
    network: run.network ?? DEFAULT_LINK,
    links: run.links ?? [],
    disk: { ...DEFAULT_DISK, ...disk },
    capacity,
    clocks: [],
    ties: run.ties ?? 'fifo',
    durationUs,
    // Nobody is asked to answer then: the run only goes on.
    livenessUs: healUs === 0 ? null : 0,
    idleUs: healUs,
    heal: { kind: 'all' },
    quorumCommitsUs: null,
    maxEvents: Infinity,
    workload: null,
    script: [],
    faults: run.faults ?? [],
    mayMiss: new Set(run.faults?.map(({ id }) => id)),
    nemesis: run.nemesis ?? null,
    requireOkDuringFaults: [],
    required: { outcomes: {}, events: [], states: {}, figures: {} },
    declared: {},
  };
}

/** Those of the nodes that are no clients. @throws RangeError when they do not come first. */
export function serversOf(nodes: readonly string[], clients: readonly string[]): string[] {
  const servers = nodes.filter((one) => !clients.includes(one));
  if (nodes.slice(servers.length).some((one) => !clients.includes(one)))
    throw new RangeError(
      `nodes: clients come last, for nodes are numbered in this order: expected ${[...servers, ...clients].join(', ')}`,
    );
  return servers;
}
