import type { StateDoor } from '../../protocols/kit/protocol.ts';
import type { NodeHost } from '../../sim/engine/node-host.ts';
import type { ClusterState } from './cluster-state.ts';
import type { ToldServer } from './exploration.ts';
import type { ExploredCluster } from './explored-cluster.ts';
import { keyOf, type Lanes } from './mix.ts';
import { learnedFrom, type StateSpace } from './state-space.ts';

/** What is seen of a node: what it could do next, and what its protocol tells of it. */
export interface SeenNode {
  readonly isUp: boolean;
  /** Some task of it waits for time or a reply. */
  readonly waits: boolean;
  /** Those that are set, by their place in the exploration's list. */
  readonly timers: readonly number[];
  readonly isSyncing: boolean;
  /** Of a client: it has nothing to do. */
  readonly isIdle: boolean;
  /** What its protocol tells of it; null: only what it was given tells what it is. */
  readonly told: ToldServer | null;
}

/** What is seen of a cluster between two steps. */
export interface Seen {
  readonly nodes: readonly SeenNode[];
  /** The hash of what the invariants remember; of nothing, where nobody tells that. */
  readonly monitor: Lanes;
  /** What servers can learn from the monitor now. */
  readonly learned: number;
}

const NOTHING: Lanes = { a: 0, b: 0 };

/**
 * Looks at a cluster in this state. `before`: what was seen before its latest step, so that only those are looked at whom the
 * step touched; null: nobody looked. `looksUp`: steps from here on may be looked up.
 */
export function lookAt(
  cluster: ExploredCluster,
  state: ClusterState,
  space: StateSpace,
  before: Seen | null,
  looksUp: boolean,
): Seen {
  const { simulation, monitor } = cluster.world;
  const { states } = space.scenario.protocol;
  // Who tells nothing may have doors to other nodes.
  const known = states === undefined && !space.learns ? null : before;
  const nodes = simulation.hosts.map((host) =>
    known === null || cluster.touched(host.id)
      ? seenNode(cluster, state, space, host)
      : known.nodes[host.id]!,
  );
  if (monitor === null) return { nodes, monitor: NOTHING, learned: 0 };
  const { hasher, decisive } = space.exploration;
  const learned = learnedFrom(monitor, space.scenario);
  if (states !== undefined) return { nodes, monitor: hasher.of(states.monitor(monitor)), learned };
  return { nodes, monitor: looksUp ? decisive.of(monitor) : NOTHING, learned };
}

function seenNode(
  { world }: ExploredCluster,
  state: ClusterState,
  space: StateSpace,
  host: NodeHost,
): SeenNode {
  const { id, status, timers, tasks } = host;
  const isServer = id < space.servers;
  const waits = tasks.waiting;
  const { states } = space.scenario.protocol;
  // A suspended task tells nobody where it stands.
  const isTold = states !== undefined && space.isTold && isServer && !waits;
  return {
    isUp: status === 'up',
    waits,
    timers: timers.armed().map((name) => timerId(space, name)),
    isSyncing: isServer && world.disks.isSyncing(id),
    isIdle: !isServer && world.drivers[id - space.servers]!.idle,
    told: isTold ? toldOf(world, state, space, host, states) : null,
  };
}

function timerId({ exploration: { timers } }: StateSpace, name: string): number {
  const known = timers.indexOf(name);
  return known >= 0 ? known : timers.push(name) - 1;
}

function toldOf(
  { disks }: ExploredCluster['world'],
  state: ClusterState,
  { exploration: { hasher, decisive, servers }, isDecided }: StateSpace,
  { id, program, status, incarnation, timers }: NodeHost,
  states: StateDoor,
): ToldServer {
  const look = (): ToldServer => {
    const told = [
      status,
      incarnation,
      program === null ? null : states.server(program),
      disks.diskOf(id),
      program === null ? null : new Set(timers.armed()),
    ];
    return { state: hasher.of(told), decisive: isDecided ? decisive.of([id, told]) : null };
  };
  if (states.learned === undefined) return look();
  const key = keyOf(state.inputsOf(id));
  let told = servers.get(key);
  if (told === undefined) servers.set(key, (told = look()));
  return told;
}
