import { getModel } from '../../protocols/index.ts';
import { checkLevels, listCheckedLevels, NO_EXCEPTIONS, World } from '../../scenario/index.ts';
import type { DiskFault, NodeHost } from '../../sim/index.ts';
import { getActionArg, getActionKind, unpackTimer, type Action } from './action.ts';
import type { Exploration } from './exploration.ts';
import { HeldMessages, type SentMessage } from './held-messages.ts';
import { WorldSnapshots, type WorldSnapshot } from './snapshot/world-snapshots.ts';
import { readMonitorValue, getMonitorMemory } from './state-space.ts';

/**
 * Simulated time between steps. It is far shorter than any timeout and far longer than an fsync.
 */
export const STEP_US = 20;
/** The duration of an fsync. */
export const SYNC_US = 1;

/** A property that a step violated. */
export interface FoundViolation {
  readonly property: string;
  readonly sentence: string;
}

/** The effects of a step outside the node that took it. */
export interface StepEffect {
  /** The value that servers could read from the monitor when the step began. */
  readonly learned: number;
  readonly sent: SentMessage[];
  /** The clients whose operations completed, in order. */
  readonly completedClients: number[];
  /**
   * True if a node read its wall clock, so the effects may depend on the time. It is never set if
   * the protocol exposes its states.
   */
  isTimed: boolean;
}

/** A snapshot of a cluster. */
export interface SavedCluster {
  readonly world: WorldSnapshot;
  readonly sent: number;
  readonly begun: readonly number[];
  readonly stalls: readonly (DiskFault | null)[];
}

const STEP_LABEL = 'explored step';

/**
 * The same world that `run` builds, except that the explorer triggers every delivery, timer, fsync
 * and crash.
 */
export class ExploredCluster {
  /** The effects of startup, followed by those of each step. */
  readonly effects: StepEffect[] = [];
  readonly world: World;
  readonly #exploration: Exploration;
  readonly #messages: HeldMessages;
  /** The number of operations that each client has started. */
  readonly #begun: number[];
  readonly #stalls: (DiskFault | null)[] = [];
  /** The number of steps scheduled so far. */
  #steps = 0;
  /** For each node, whether the latest step may have changed it. */
  readonly #touched: boolean[];
  readonly #snapshots: WorldSnapshots | null;

  /** Creates the cluster and runs `path`. {@link save} works only with `withSnapshots`. */
  constructor(exploration: Exploration, path: readonly Action[], withSnapshots = false) {
    this.#exploration = exploration;
    const { scenario, seed, bounds } = exploration;
    this.world = new World(scenario, {
      seed,
      trace: 'off',
      invariants: true,
      schedule: [],
      freeze: false,
      stopAtViolation: false,
    });
    this.#snapshots = withSnapshots ? new WorldSnapshots(this.world) : null;
    const { simulation, servers } = this.world;
    this.#messages = new HeldMessages(simulation, this.#beginEffect().sent);
    this.#begun = exploration.operations.map(() => 0);
    this.#touched = simulation.hosts.map(() => true);
    simulation.guard.staysInstalled = withSnapshots;
    simulation.beforeEvents((slot) => {
      this.#beforeEvent(slot);
    });
    if (getMonitorMemory(scenario) !== undefined) this.#trackWallClockReads();
    if (bounds.syncs === 1) for (const server of servers) this.#stall(server);
    for (const step of path) this.#schedule(step);
    this.#run();
  }

  /**
   * Detects wall-clock reads, because timestamps make the order of steps on different nodes matter.
   */
  #trackWallClockReads(): void {
    for (const { clock } of this.world.simulation.hosts) {
      const read = clock.wallUs.bind(clock);
      clock.wallUs = (nowUs) => {
        this.effects.at(-1)!.isTimed = true;
        return read(nowUs);
      };
    }
  }

  apply(step: Action): void {
    this.#schedule(step);
    this.#run();
  }

  /** Returns null if this state cannot be restored. */
  save(): SavedCluster | null {
    const world = this.#snapshots?.snapshot() ?? null;
    if (world === null) return null;
    const sent = this.#messages.sent.length;
    return { world, sent, begun: [...this.#begun], stalls: [...this.#stalls] };
  }

  /** Restores a snapshot that was taken after `steps` steps. Returns false if it has expired. */
  restore({ world, sent, begun, stalls }: SavedCluster, steps: number): boolean {
    if (this.#snapshots?.restore(world) !== true) return false;
    while (this.#messages.sent.length > sent) this.#messages.sent.pop();
    for (let client = 0; client < begun.length; client += 1) this.#begun[client] = begun[client]!;
    for (let server = 0; server < stalls.length; server += 1)
      this.#stalls[server] = stalls[server]!;
    this.#steps = steps;
    while (this.effects.length > steps + 1) this.effects.pop();
    this.#touched.fill(true);
    return true;
  }

  /** Restores the host's clock and random functions until the next step. */
  suspend(): void {
    this.world.simulation.guard.uninstall();
  }

  #beforeEvent(slot: number): void {
    const { queue, hosts } = this.world.simulation;
    const node = queue.node[slot]!;
    if (node >= 0) this.#markChanged(node);
    else if ((queue.payload[slot] as { readonly label: string }).label !== STEP_LABEL)
      for (const { id } of hosts) this.#markChanged(id);
  }

  #markChanged(node: number): void {
    this.#touched[node] = true;
    this.#snapshots?.markChanged(node);
  }

  /** All messages on the path, in the order of sending. */
  get sent(): readonly SentMessage[] {
    return this.#messages.sent;
  }

  touched(node: number): boolean {
    return this.#touched[node]!;
  }

  /** True if no event would fire on its own before the longest allowed path ends. */
  get isQuiet(): boolean {
    return (
      this.world.simulation.queue.nextTimeUs() > (this.#exploration.bounds.depth + 2) * STEP_US
    );
  }

  /** Lists the violated invariants and an exception, and then the levels that the history violates. */
  listViolations(): FoundViolation[] {
    const { violations, simulation } = this.world;
    const found = violations.map(({ invariant, sentence }) => ({ property: invariant, sentence }));
    const [failure] = simulation.failures;
    if (failure !== undefined)
      found.push({
        property: NO_EXCEPTIONS,
        sentence: `${simulation.nameOf(failure.node)} crashed: ${failure.error.message}`,
      });
    if (this.effects.at(-1)!.completedClients.length > 0) found.push(...this.#checkHistory());
    return found;
  }

  #checkHistory(): FoundViolation[] {
    const { scenario } = this.#exploration;
    const model = getModel(scenario.subject);
    if (model === null) return [];
    // A user-defined model is not simulated code, so it may need the host's globals.
    this.suspend();
    const checkOptions = { model, levels: listCheckedLevels(scenario), quietAfter: null };
    return [...checkLevels(this.world.buildHistory(), checkOptions)]
      .filter(([, { verdict }]) => verdict === 'violated')
      .map(([property, { sentence = '' }]) => ({ property, sentence }));
  }

  /** The trace hash, computed as in an ordinary run. */
  get traceHash(): string {
    return this.world.simulation.trace.hash();
  }

  #schedule(step: Action): void {
    this.#steps += 1;
    this.world.simulation.control(this.#steps * STEP_US, STEP_LABEL, () => {
      this.#touched.fill(false);
      this.#messages.latest = this.#beginEffect().sent;
      this.#take(step);
    });
  }

  #beginEffect(): StepEffect {
    const learned = readMonitorValue(this.world.monitor, this.#exploration.scenario);
    const effect = { learned, sent: [], completedClients: [], isTimed: false };
    this.effects.push(effect);
    return effect;
  }

  #run(): void {
    const { simulation } = this.world;
    simulation.run({ untilUs: (this.#steps + 1) * STEP_US - 1 });
    // Drop events that no path reaches, because every snapshot would have to copy them.
    if (this.#snapshots !== null && this.isQuiet) simulation.queue.replaceBy([], 0, 0);
  }

  #take(step: Action): void {
    const arg = getActionArg(step);
    const kind = getActionKind(step);
    switch (kind) {
      case 'deliver':
      case 'duplicate':
        this.#messages.deliver(arg);
        return;
      case 'drop':
        return;
      case 'request':
        this.#request(arg);
        return;
      case 'timer': {
        const [node, timer] = unpackTimer(step);
        this.#markChanged(node);
        this.#host(node).timers.fireNow(this.#exploration.timers[timer]!);
        return;
      }
      case 'wake':
        this.#markChanged(arg);
        this.#host(arg).tasks.wakeFirst();
        return;
      case 'sync':
      case 'restart':
      case 'kill':
      case 'power-loss':
        this.#takeServerStep(kind, arg);
    }
  }

  #takeServerStep(kind: 'sync' | 'restart' | 'kill' | 'power-loss', server: number): void {
    const { simulation, disks } = this.world;
    const host = this.#host(server);
    this.#markChanged(server);
    switch (kind) {
      case 'sync':
        this.#unstall(server);
        simulation.control(simulation.nowUs + SYNC_US, STEP_LABEL, () => {
          this.#stall(server);
        });
        return;
      case 'restart':
        host.keptDown = false;
        simulation.start(server);
        return;
      case 'kill':
        host.crash('process-kill');
        host.keptDown = true;
        return;
      case 'power-loss':
        disks.powerLoss(server);
        host.keptDown = true;
    }
  }

  #request(client: number): void {
    const driver = this.world.drivers[client]!;
    this.#markChanged(driver.host.id);
    const index = this.#begun[client]!;
    this.#begun[client] = index + 1;
    const { operations } = this.#exploration;
    driver.submit(operations[client]![index]!, null, () => {
      this.effects.at(-1)!.completedClients.push(client);
    });
  }

  #stall(server: number): void {
    const trouble = { slowdown: 1, failSyncPpm: 0, stalled: true, effect: { count: 0 } };
    this.#stalls[server] = trouble;
    this.#markChanged(server);
    this.world.disks.addTrouble(server, trouble);
  }

  #unstall(server: number): void {
    const trouble = this.#stalls[server];
    if (trouble !== null && trouble !== undefined) this.world.disks.removeTrouble(server, trouble);
    this.#stalls[server] = null;
  }

  #host(node: number): NodeHost {
    return this.world.simulation.hosts[node]!;
  }
}
