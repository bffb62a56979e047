import { RequirementWatch } from '../../../scenario/checks/requirement-watch.ts';
import type { World } from '../../../scenario/run/world.ts';
import { NodeClock } from '../../../sim/engine/clock.ts';
import { Digester } from '../../../sim/engine/digest.ts';
import type { NodeProgram } from '../../../sim/engine/env.ts';
import { LocalVariables } from '../../../sim/engine/local-variables.ts';
import { RunGuard } from '../../../sim/guard/run-guard.ts';
import { FaultEngine } from '../../../sim/faults/fault-engine.ts';
import { TriggerHub } from '../../../sim/faults/trigger-hub.ts';
import { Network } from '../../../sim/network/network.ts';
import { HeldMessages, SentMessage } from '../held-messages.ts';
import { isConstant } from '../state-hasher.ts';
import { leaveAlone } from './layout.ts';
import { Region, type Saved } from './region.ts';

// Caches, and what belongs to the host.
leaveAlone(Digester, RunGuard);
// An explored world has no faults, no clock that is set, no links and no requirements of its own.
leaveAlone(
  FaultEngine,
  NodeClock,
  TriggerHub,
  Network,
  RequirementWatch,
  HeldMessages,
  SentMessage,
);

/** A world as it was. */
export interface SavedWorld {
  /** By node: its process and its disk. */
  readonly nodes: readonly Saved[];
  /** What clients asked for and were told. */
  readonly history: Saved;
  readonly rest: Saved;
  /** By node: the number of its events, if the next one changes what cannot be written back: a generator. */
  readonly untilEvent: readonly (number | null)[];
}

/** Something of a world that is as it was as long as nothing happens to it. */
class Part {
  readonly #region: Region;
  /** Null: it has changed since it was saved. */
  #saved: Saved | null = null;

  constructor(region: Region) {
    this.#region = region;
  }

  changed(): void {
    this.#saved = null;
  }

  save(): Saved | null {
    return (this.#saved ??= this.#region.save());
  }

  restore(saved: Saved): void {
    if (this.#saved !== saved) this.#region.restore(saved);
    this.#saved = saved;
  }
}

/**
 * Keeps states of one world and brings them back, in place: objects stay the same ones, so that closures hold. Nodes share
 * nothing but what the rest of the world keeps, so that those without an event since then are left as they are.
 */
export class WorldMemory {
  readonly world: World;
  readonly #nodes: readonly Part[];
  readonly #history: Part;
  readonly #rest: Region;
  /** What nodes and the history keep for themselves, although others know of it. */
  #apart: ReadonlySet<object> = new Set();
  /** By node: the process for which this is so; null: nobody has looked yet. */
  #programs: readonly (NodeProgram | null)[] | null = null;
  /** By node; never goes back. */
  readonly #events: number[];
  /** By node: the variables that closures made in its events keep. */
  readonly #captured: readonly LocalVariables[][];

  /** `build` makes the world, and lets no event happen. */
  constructor(build: () => World) {
    const captured: LocalVariables[] = [];
    LocalVariables.captured = captured;
    try {
      this.world = build();
    } finally {
      this.rest();
    }
    const { world } = this;
    const { simulation, disks, history, drivers } = world;
    this.#events = simulation.hosts.map(() => 0);
    this.#captured = simulation.hosts.map(() => []);
    const { constants = [] } = world.scenario.protocol.states ?? {};
    this.#rest = new Region(
      [world, captured],
      (object) => this.#apart.has(object) || isConstant(object, constants),
    );
    this.#lookForPrograms();
    // What was there before the first event is no node's own.
    const common = new Set([...this.#apart, ...(this.#rest.save()?.members.order ?? [])]);
    const isCommon = (object: object): boolean =>
      common.has(object) || isConstant(object, constants);
    this.#history = new Part(new Region([history, ...drivers], isCommon));
    this.#nodes = simulation.hosts.map(
      (host) =>
        new Part(new Region([host, disks.partsOf(host.id), this.#captured[host.id]!], isCommon)),
    );
  }

  /** The node is about to change. Until {@link rest}, what begins is made so that it can be set back. */
  changed(node: number): void {
    LocalVariables.captured = this.#captured[node]!;
    this.#nodes[node]!.changed();
    this.#events[node]! += 1;
    if (this.#asks(node)) this.#history.changed();
  }

  /** No code of this world runs until the next change. */
  rest(): void {
    LocalVariables.captured = null;
  }

  #asks(node: number): boolean {
    const { servers, protocol } = this.world.scenario;
    return node >= servers.length || protocol.asksItself === true;
  }

  /** Null: nobody could come back to this state. */
  save(): SavedWorld | null {
    this.#lookForPrograms();
    const nodes = this.#nodes.map((node) => node.save());
    const history = this.#history.save();
    const rest = this.#rest.save();
    if (history === null || rest === null || !nodes.every((node) => node !== null)) return null;
    const untilEvent = nodes.map(({ isOneWay }, node) => (isOneWay ? this.#events[node]! : null));
    return { nodes, history, rest, untilEvent };
  }

  #lookForPrograms(): void {
    const { simulation, disks, scenario, history, drivers, servers } = this.world;
    const { hosts } = simulation;
    if (this.#programs?.every((program, node) => program === hosts[node]!.program) === true) return;
    const apart = new Set<object>([scenario, scenario.protocol, scenario.config as object]);
    // These never change.
    for (const fixed of [hosts, drivers, servers, simulation.observer!]) apart.add(fixed);
    apart.add(history);
    for (const driver of drivers) apart.add(driver);
    for (const { id, program } of simulation.hosts) {
      apart.add(simulation.hosts[id]!).add(disks.partsOf(id));
      if (program === null) continue;
      apart.add(program);
      const state = id < scenario.servers.length && scenario.protocol.states?.server(program);
      if (typeof state === 'object' && state !== null) apart.add(state);
    }
    this.#programs = hosts.map(({ program }) => program);
    this.#apart = apart;
    this.#rest.lookAgain();
  }

  /** Whether the state can be brought back. */
  keeps({ untilEvent }: SavedWorld): boolean {
    return untilEvent.every((event, node) => event === null || event === this.#events[node]);
  }

  restore(saved: SavedWorld): void {
    for (let node = 0; node < this.#nodes.length; node += 1)
      this.#nodes[node]!.restore(saved.nodes[node]!);
    this.#history.restore(saved.history);
    this.#rest.restore(saved.rest);
  }
}
