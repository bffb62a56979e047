// Overview: snapshots of a world, so that `explore` can return to a state without replaying the
// path to it. `region.ts` copies an object graph, with the accessors in `layout.ts`.
//
// A snapshot copies what is reachable through fields and collections. It cannot see into a closure
// or a generator, which has three consequences:
// - A closure must not assign to a captured variable (the lint rule `no-closure-state`), or change
//   an object that no field leads to (test/search/explore/snapshot/closures.long.test.ts).
// - A snapshot of a node with a suspended generator expires at that node's next event.
// - A world has no snapshot if it contains an object that is marked `STATE_IN_CLOSURES`, or whose
//   class is not instrumented.
import { RequirementMonitor, type World } from '../../../scenario/index.ts';
import {
  Digester,
  FaultEngine,
  Network,
  NodeClock,
  RunGuard,
  TriggerHub,
  type NodeProgram,
} from '../../../sim/index.ts';
import { isConstant } from '../state-hasher.ts';
import { HeldMessages, SentMessage } from '../held-messages.ts';
import { skipClasses } from './layout.ts';
import { Region, type RegionSnapshot } from './region.ts';

// These hold only a cache and the host's state.
skipClasses(Digester, RunGuard);
// An explored world has no faults, clock changes, links or requirements.
skipClasses(FaultEngine, TriggerHub, NodeClock, Network, RequirementMonitor);
// `ExploredCluster` restores the list of messages itself.
skipClasses(HeldMessages, SentMessage);

export interface WorldSnapshot {
  /** The process and the disk of each node. */
  readonly nodes: readonly RegionSnapshot[];
  /** The history and the client drivers. */
  readonly history: RegionSnapshot;
  /** The remaining objects: the engine and the monitor. */
  readonly shared: RegionSnapshot;
  /** For each node with a suspended generator, its event count; otherwise null. */
  readonly validAtEventCount: readonly (number | null)[];
}

/** A region that is copied and restored only if it was marked as changed. */
class CachedRegion {
  readonly #region: Region;
  /** The snapshot that equals the current state, if there is one. */
  #current: RegionSnapshot | null = null;

  constructor(region: Region) {
    this.#region = region;
  }

  markChanged(): void {
    this.#current = null;
  }

  snapshot(): RegionSnapshot | null {
    return (this.#current ??= this.#region.snapshot());
  }

  restore(snapshot: RegionSnapshot): void {
    if (this.#current !== snapshot) this.#region.restore(snapshot);
    this.#current = snapshot;
  }
}

/**
 * Takes and restores snapshots of one world, in place. Nodes share only what the shared region
 * holds, so a node that has had no event since a snapshot is skipped.
 */
export class WorldSnapshots {
  readonly #world: World;
  readonly #nodes: readonly CachedRegion[];
  readonly #history: CachedRegion;
  readonly #shared: Region;
  /**
   * Objects that the shared region refers to, but that never change or belong to another region.
   */
  #excluded: ReadonlySet<object> = new Set();
  /** The program of each node when `#excluded` was computed. */
  #programs: readonly (NodeProgram | null)[] | null = null;
  /** The number of events at each node. A restore does not reset them. */
  readonly #eventCounts: number[];

  /** `world` must not have run an event yet. */
  constructor(world: World) {
    this.#world = world;
    const { simulation, disks, history, drivers } = world;
    this.#eventCounts = simulation.hosts.map(() => 0);
    const { constants = [] } = world.scenario.subject.states ?? {};
    this.#shared = new Region(
      [world],
      (object) => this.#excluded.has(object) || isConstant(object, constants),
    );
    this.#updateExcluded();
    // An object that exists before the first event belongs to no node.
    const initial = this.#shared.snapshot()?.members.visitOrder ?? [];
    const common = new Set([...this.#excluded, ...initial]);
    const isCommon = (object: object): boolean =>
      common.has(object) || isConstant(object, constants);
    this.#history = new CachedRegion(new Region([history, ...drivers], isCommon));
    this.#nodes = simulation.hosts.map(
      (host) => new CachedRegion(new Region([host, disks.partsOf(host.id)], isCommon)),
    );
  }

  /** Call this before anything changes the node. */
  markChanged(node: number): void {
    this.#nodes[node]!.markChanged();
    this.#eventCounts[node]! += 1;
    if (this.#writesHistory(node)) this.#history.markChanged();
  }

  #writesHistory(node: number): boolean {
    const { servers, subject } = this.#world.scenario;
    return node >= servers.length || subject.selfDriven;
  }

  /** Returns null if the world contains an object that cannot be restored. */
  snapshot(): WorldSnapshot | null {
    this.#updateExcluded();
    const nodes = this.#nodes.map((node) => node.snapshot());
    const history = this.#history.snapshot();
    const shared = this.#shared.snapshot();
    if (history === null || shared === null || !nodes.every((node) => node !== null)) return null;
    const validAtEventCount = nodes.map(({ hasIterator }, node) =>
      hasIterator ? this.#eventCounts[node]! : null,
    );
    return { nodes, history, shared, validAtEventCount };
  }

  #updateExcluded(): void {
    const { simulation, disks, scenario, history, drivers, servers } = this.#world;
    const { hosts } = simulation;
    if (this.#programs?.every((program, node) => program === hosts[node]!.program) === true) return;
    const immutable = [scenario, scenario.subject, scenario.config as object];
    const excluded = new Set<object>([...immutable, hosts, drivers, servers, simulation.observer!]);
    excluded.add(history);
    for (const driver of drivers) excluded.add(driver);
    for (const host of hosts) {
      const { id, program } = host;
      excluded.add(host).add(disks.partsOf(id));
      if (program === null) continue;
      excluded.add(program);
      const state = id < scenario.servers.length && scenario.subject.states?.server(program);
      if (typeof state === 'object' && state !== null) excluded.add(state);
    }
    this.#programs = hosts.map(({ program }) => program);
    this.#excluded = excluded;
    this.#shared.invalidate();
  }

  /** Returns false, and changes nothing, if the snapshot has expired. */
  restore(snapshot: WorldSnapshot): boolean {
    const isValid = snapshot.validAtEventCount.every(
      (count, node) => count === null || count === this.#eventCounts[node],
    );
    if (!isValid) return false;
    for (let node = 0; node < this.#nodes.length; node += 1)
      this.#nodes[node]!.restore(snapshot.nodes[node]!);
    this.#history.restore(snapshot.history);
    this.#shared.restore(snapshot.shared);
    return true;
  }
}
