import type { NodeId } from '../engine/env.ts';
import type { RandomStream } from '../engine/random.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { Network } from '../network/network.ts';
import { Primaries, type FailoverRequest } from '../primaries/primaries.ts';
import type { DiskArray } from '../storage/disk-array.ts';
import type { ClientRole } from './client-role.ts';
import type { TargetSelector } from './target-selector.ts';

/**
 * The parts of a simulation that faults act on.
 * @internal
 */
export interface FaultWorld {
  readonly simulation: Simulation;
  readonly network: Network;
  readonly disks: DiskArray;
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /**
   * The nodes that `servers` selects in a link fault. Defaults to the servers, so clients reach
   * both sides of a partition. It includes the clients when they are ordinary nodes.
   */
  readonly linked?: readonly NodeId[];
  /** The nodes of each service that has several replicas. */
  readonly replicaGroups?: readonly (readonly NodeId[])[];
  /** The servers that `majority` and `minority` count. Defaults to all servers. */
  readonly quorum?: readonly NodeId[];
  readonly clientRole?: ClientRole | undefined;
  /** The planned end of the fault phase, counted from its start. */
  readonly getHealUs?: () => number;
  /** Returns the role that a server claims, or '' if it is not running. */
  roleOf(node: NodeId): string;
  /** Breaks ties between servers that claim the same role: the highest rank is selected. */
  rankOf(node: NodeId): number;
  /** Returns the number of client operations that have succeeded. */
  countSuccesses?(): number;
  /** True if the servers are plain services, of which none claims a role. */
  hasNoRoles?(): boolean;
  /** Returns a function that polls the `ready` check of the node's process, if it has one. */
  createReadyCheck?(node: NodeId): (() => boolean) | undefined;
}

/** Like {@link resolveTarget}, but `servers` selects all {@link FaultWorld.linked} nodes. */
export function resolveLinkEnd(
  world: FaultWorld,
  selector: TargetSelector,
  stream: RandomStream,
): NodeId[] {
  return selector.kind === 'servers'
    ? [...getLinkedNodes(world)]
    : resolveTarget(world, selector, stream);
}

export function getLinkedNodes({ linked, servers }: FaultWorld): readonly NodeId[] {
  return linked ?? servers;
}

/**
 * Lists the nodes on both sides of a cut around `targets`. If it divides the replicas of a service,
 * clients reach both sides, because only they can observe a split brain.
 */
export function listNodesToSplit(world: FaultWorld, targets: readonly NodeId[]): readonly NodeId[] {
  const { servers, clients, replicaGroups = [] } = world;
  if (targets.some((node) => clients.includes(node))) return [...servers, ...clients];
  const divided = replicaGroups.filter((group) => group.some((node) => !targets.includes(node)));
  return divided.flat().some((node) => targets.includes(node)) ? servers : getLinkedNodes(world);
}

/**
 * Returns the nodes that a selector currently matches. The result may be empty, for example if
 * there is no leader.
 */
export function resolveTarget(
  world: FaultWorld,
  selector: TargetSelector,
  stream: RandomStream,
): NodeId[] {
  const { servers } = world;
  switch (selector.kind) {
    case 'nodes':
      return selector.names.map((name) => findNode(world, name));
    case 'role': {
      if (selector.role === world.clientRole?.name) {
        const client = world.clientRole.find();
        return client === undefined ? [] : [client];
      }
      const holders = servers.filter((node) => world.roleOf(node) === selector.role);
      const best = Math.max(...holders.map((node) => world.rankOf(node)));
      return holders.filter((node) => world.rankOf(node) === best).slice(0, 1);
    }
    case 'region': {
      const [holder] = resolveTarget(world, { kind: 'role', role: selector.role }, stream);
      if (holder === undefined) return [];
      const names = selector.regions.find((one) => one.includes(world.simulation.nameOf(holder)));
      return (names ?? []).map((name) => findNode(world, name));
    }
    case 'followers':
      return servers.filter((node) => !['', 'leader', 'resource'].includes(world.roleOf(node)));
    case 'primary': {
      const picked = pickPrimary(world, selector, stream);
      return picked === null ? [] : [picked.primary];
    }
    case 'replicas':
      return listReplicas(world, selector);
    case 'random':
      return pickNodes(servers, selector.count, stream);
    case 'random-clients':
      return pickNodes(world.clients, selector.count, stream);
    case 'minority':
    case 'majority': {
      const { quorum, count } = getQuorumShare(world, selector.kind);
      return pickNodes(quorum, count, stream);
    }
    case 'servers':
      return [...servers];
    case 'clients':
      return [...world.clients];
  }
}

/** Returns the servers that form quorums, and how many of them are a minority or a majority. */
export function getQuorumShare(
  { servers, quorum = servers }: FaultWorld,
  share: 'minority' | 'majority',
): { readonly quorum: readonly NodeId[]; readonly count: number } {
  return { quorum, count: countShare(quorum.length, share) };
}

export function countShare(servers: number, share: 'minority' | 'majority'): number {
  return share === 'majority'
    ? Math.floor(servers / 2) + 1
    : Math.max(1, Math.ceil(servers / 2) - 1);
}

type ClusterSelector = Extract<TargetSelector, { readonly service: string }>;

/** The name of a Kafka topic matches all its partitions: `orders` matches `orders-0`. */
export function listPrimaries(world: FaultWorld, selector: ClusterSelector): FailoverRequest[] {
  const { service, shard: wanted } = selector;
  return [...Primaries.of(world.simulation).list(service)]
    .filter(([shard]) => [undefined, shard, shard.replace(/-\d+$/, '')].includes(wanted))
    .map(([shard, primary]) => ({ shard, primary }));
}

/** Returns null while no running node is a primary that the selector matches. */
export function pickPrimary(
  world: FaultWorld,
  selector: ClusterSelector,
  stream: RandomStream,
): FailoverRequest | null {
  const primaries = listPrimaries(world, selector);
  return primaries.length === 0 ? null : stream.pick(primaries);
}

function listReplicas(world: FaultWorld, selector: ClusterSelector): NodeId[] {
  const { simulation } = world;
  const primaries = listPrimaries(world, selector).map(({ primary }) => primary);
  const cluster = Primaries.of(simulation).clusters.find(({ name }) => name === selector.service);
  return simulation.hosts
    .filter(
      ({ id, name, isDown }) =>
        !isDown && !primaries.includes(id) && cluster?.members.includes(name),
    )
    .map(({ id }) => id);
}

export function findNode(world: FaultWorld, name: string): NodeId {
  const host = world.simulation.hosts.find((candidate) => candidate.name === name);
  if (host === undefined)
    throw new RangeError(
      `unknown node '${name}': expected one of ${world.simulation.hosts.map((one) => one.name).join(', ')}`,
    );
  return host.id;
}

/** Picks `count` random nodes and returns them in topology order. */
function pickNodes(nodes: readonly NodeId[], count: number, stream: RandomStream): NodeId[] {
  return stream
    .shuffle(nodes)
    .slice(0, count)
    .sort((a, b) => a - b);
}
