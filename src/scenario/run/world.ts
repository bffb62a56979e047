import { modelOf } from '../../protocols/kit/protocol.ts';
import { HistoryBuilder } from '../../history/history-builder.ts';
import { ValueTable } from '../../history/value-table.ts';
import { Arrivals } from '../../resilience/arrivals.ts';
import type { LockTimeline } from '../../protocols/kit/lock-timeline.ts';
import type {
  EndedRun,
  Figure,
  FigureSeries,
  InvariantViolation,
  OperationRequest,
  Outcome,
  RunPhase,
  WitnessVerdict,
} from '../../protocols/kit/protocol.ts';
import { buildStations, type Station } from '../../sim/capacity/station.ts';
import type { NodeId } from '../../sim/engine/env.ts';
import type { NodeHost } from '../../sim/engine/node-host.ts';
import { Simulation } from '../../sim/engine/simulation.ts';
import type { TraceLevel } from '../../sim/engine/trace.ts';
import { FaultEngine } from '../../sim/faults/fault-engine.ts';
import type { FaultWorld } from '../../sim/faults/fault-world.ts';
import type { Fault } from '../../sim/faults/fault.ts';
import { TriggerHub } from '../../sim/faults/trigger-hub.ts';
import { Network } from '../../sim/network/network.ts';
import { DiskArray } from '../../sim/storage/disk-array.ts';
import { ClientDriver, type DriverListener } from './client-driver.ts';
import { askersOf } from './client-names.ts';
import { withDrawnFaults } from '../compile/drawn-faults.ts';
import { askedLevels } from '../compile/consistency-levels.ts';
import { Excuses } from '../checks/excuses.ts';
import { HistoryFollower } from '../checks/history-follower.ts';
import {
  healedNodes,
  lastingFaults,
  quorumCoreOf,
  type QuorumCore,
} from '../compile/quorum-core.ts';
import { momentText } from './moments.ts';
import { OpenWorkload } from './open-workload.ts';
import { OwnRoles } from '../compile/own-roles.ts';
import { LINEARIZABLE } from '../checks/property-names.ts';
import { QuorumWatch } from '../checks/quorum-watch.ts';
import { isShipped } from '../registry.ts';
import { RequestPartners } from '../checks/services/request-partners.ts';
import { RequirementWatch } from '../checks/requirement-watch.ts';
import { isStore } from '../metrics/run-figures.ts';
import type { Scenario } from '../scenario.ts';
import { HistoryValues } from '../spec/told-value.ts';
import { OperationSource, type WorkloadState } from './workload.ts';

export interface WorldOptions {
  readonly seed: string;
  readonly trace: TraceLevel;
  /** Build the protocol's monitor and watch its invariants. */
  readonly invariants: boolean;
  /** Run exactly these faults; null: the scenario's, and those its nemesis draws. */
  readonly schedule: readonly Fault[] | null;
  /** Freeze messages when sent. */
  readonly freeze: boolean;
  /** Follow the history with a checker and stop the run at the first answer that no order explains. */
  readonly stopAtViolation: boolean;
  /** As `RunOptions.verdictsOnly`. */
  readonly verdictsOnly?: boolean;
}

/** A violation with its place in the run. */
export interface LocatedViolation extends InvariantViolation {
  readonly event: number;
  readonly timeUs: number;
}

/** How many operations of one kind ended how, and how many were ok while a fault was active. */
export interface OperationCount {
  ok: number;
  fail: number;
  info: number;
  okDuringFaults: number;
}

/** A scenario brought to life for one seed: nodes, network, disks, faults and clients on one simulation. */
export class World {
  readonly scenario: Scenario;
  readonly simulation: Simulation;
  readonly network: Network;
  readonly disks: DiskArray;
  /** Of nodes with a capacity. */
  readonly stations: ReadonlyMap<NodeId, Station>;
  readonly servers: readonly NodeId[];
  readonly drivers: readonly ClientDriver[];
  readonly schedule: readonly Fault[];
  readonly faults: FaultEngine;
  /** Who is healed after the fault phase; null: everything. */
  readonly core: QuorumCore | null;
  readonly history: HistoryBuilder;
  readonly violations: LocatedViolation[] = [];
  readonly excuses: Excuses = new Excuses(this);
  readonly operations = new Map<string, OperationCount>();
  readonly required: RequirementWatch;
  readonly logs: { readonly event: number; readonly node: NodeId; readonly text: string }[] = [];
  /** The event at which clients had been told something that no order explains; null: never, or nobody followed. */
  historyViolationEvent: number | null = null;
  /** How many events the history had before the clients' last reads, which must agree; null: there were none yet. */
  quietAfter: number | null = null;
  /** Present when the run is asked to stop at the first violation and is judged by linearizability alone. */
  readonly follower: HistoryFollower | null;
  /** The protocol's monitor; null when nobody watches. */
  readonly monitor: unknown;
  /** Looks whether a quorum that no fault touches gets on; null: not asked. */
  readonly quorumWatch: QuorumWatch | null;
  /** Who answered clients; null: nobody measures this protocol's answers. */
  readonly partners?: RequestPartners | null;
  readonly #hub: TriggerHub;
  #openWorkload: OpenWorkload | null = null;
  /** Those who ask, by their nodes: {@link drivers}, and servers that may ask. */
  readonly #asking = new Map<NodeId, ClientDriver>();
  /** Of people's own nodes; null: the protocol knows who leads. */
  readonly roles: OwnRoles | null;

  constructor(scenario: Scenario, options: WorldOptions) {
    this.scenario = scenario;
    const { verdictsOnly = false } = options;
    const model = modelOf(scenario.protocol);
    this.history = new HistoryBuilder(undefined, new ValueTable(model !== null || !verdictsOnly));
    this.required = new RequirementWatch(scenario.required, () => ({
      event: this.simulation.trace.events,
      timeUs: this.simulation.nowUs,
    }));
    const causes = options.invariants && scenario.protocol.asksForCauses === true;
    const simulation = new Simulation({
      seed: options.seed,
      ties: scenario.ties,
      guard: isShipped(scenario.protocol) ? 'globals' : true,
      hashContents: !verdictsOnly,
      trace: options.trace === 'off' && causes ? 'events' : options.trace,
    });
    this.simulation = simulation;
    simulation.limits.onReject = simulation.stop.bind(simulation);
    this.servers = [...scenario.servers.keys()];
    const monitor = options.invariants ? this.#createMonitor() : null;
    this.monitor = monitor;
    // Of several requests of one client nobody knows which answer was whose.
    const asksOneByOne = scenario.workload?.arrivals === undefined;
    this.partners = isStore(scenario.protocol) && asksOneByOne ? new RequestPartners() : null;
    const guesses = scenario.workload?.mix.some(({ f }) => f === 'cas') === true;
    const shared: WorkloadState = { nextValue: 0, lastSeen: guesses ? new Map() : null };
    for (const name of scenario.servers) this.#addServer(name, shared);
    // What breaks another level comes later, or never.
    const levels = askedLevels(scenario);
    const follows = options.stopAtViolation && levels.length === 1 && levels[0] === LINEARIZABLE;
    this.follower = follows && model !== null ? new HistoryFollower(model) : null;
    this.drivers = scenario.clients.map((name) => this.#addClient(name, shared));
    this.roles = scenario.protocol.asksItself === true ? new OwnRoles(simulation.hosts) : null;
    this.network = new Network(simulation, {
      profile: scenario.network,
      links: scenario.links.map(({ from, to, profile }) => ({
        from: this.#idOf(from),
        to: this.#idOf(to),
        profile,
      })),
      freezeMessages: options.freeze,
    });
    this.disks = new DiskArray(simulation, scenario.disk);
    this.stations = buildStations(
      simulation,
      new Map(
        Object.entries(scenario.capacity ?? {}).map(([name, one]) => [this.#idOf(name), one]),
      ),
    );
    this.#hub = new TriggerHub((node) => simulation.nameOf(node));
    this.quorumWatch = this.#watchQuorum();
    this.#observe();
    this.#setClocks();
    this.schedule = options.schedule ?? withDrawnFaults(scenario, simulation);
    this.core = quorumCoreOf(scenario, options.seed);
    this.faults = new FaultEngine(this.#faultWorld(), this.#hub, this.schedule);
    for (const host of simulation.hosts) simulation.start(host.id, 0);
    this.faults.arm();
    this.#scheduleScript();
    this.#scheduleWorkload(shared);
  }

  #createMonitor(): unknown {
    const { protocol, config } = this.scenario;
    const { simulation } = this;
    return protocol.createMonitor(
      this.servers,
      config,
      (id) => simulation.nameOf(id),
      (violation) => {
        this.#violated(violation);
      },
      () => simulation.nowUs,
      simulation.streams.seed,
    );
  }

  #violated(violation: InvariantViolation): void {
    if (this.excuses.cover(violation.invariant)) return;
    if (this.violations.some(({ invariant }) => invariant === violation.invariant)) return;
    const { simulation } = this;
    this.violations.push({
      ...violation,
      sentence: violation.sentence,
      because: violation.because,
      event: simulation.trace.events,
      timeUs: simulation.nowUs,
    });
    // A declared violation is the beginning of the story that the scenario wants to tell.
    if (this.scenario.declared[violation.invariant] !== 'violated') simulation.stop();
  }

  /** What the protocol has begun and not ended; empty when it knows no such thing, or nobody watches. */
  unfinished(): readonly InvariantViolation[] {
    if (this.monitor === null) return [];
    return this.scenario.protocol.unfinished?.(this.monitor) ?? [];
  }

  /** What the protocol has measured so far; empty when nobody watches, or there is nothing to measure. */
  figures(): readonly Figure[] {
    if (this.monitor === null) return [];
    return this.scenario.protocol.figures?.(this.monitor) ?? [];
  }

  /** What the protocol measured of its nodes over time; empty when nobody watches, or there is nothing of the kind. */
  series(): readonly FigureSeries[] {
    if (this.monitor === null) return [];
    return this.scenario.protocol.series?.(this.monitor) ?? [];
  }

  /** Who held which lock; null when the protocol is no lock service, or nobody watches. */
  lockTimeline(): LockTimeline | null {
    if (this.monitor === null) return null;
    return this.scenario.protocol.lockTimeline?.(this.monitor) ?? null;
  }

  /** The clients that can be asked to read after the heal: what they do is the scenario's, and there is something to read. */
  get readers(): readonly ClientDriver[] {
    const { asksItself, operations } = this.scenario.protocol;
    return asksItself === true || !operations.includes('read') ? [] : this.drivers;
  }

  /** Tells the protocol's monitor that a phase begins; never while a part of the cluster is left broken. */
  enter(phase: RunPhase): void {
    if (this.monitor !== null && this.core === null)
      this.scenario.protocol.onPhase?.(this.monitor, phase);
  }

  /** What the protocol knows from inside of the answers that clients got; null: nothing, or nobody watched. */
  witness(): WitnessVerdict | null {
    if (this.monitor === null) return null;
    return this.scenario.protocol.witness?.(this.monitor) ?? null;
  }

  /** The run is over, at its end or before: the monitor judges what is still under way, and the whole. */
  end(): void {
    const { monitor } = this;
    const { protocol } = this.scenario;
    if (monitor === null) return;
    protocol.onEnd?.(monitor);
    if (protocol.judgeEnd === undefined || this.endedAtViolation) return;
    for (const violation of protocol.judgeEnd(monitor, this.ended())) this.#violated(violation);
  }

  /** What there is when the run is over. */
  ended(): EndedRun {
    const { simulation, history, faults } = this;
    const { trace, nowUs, failures } = simulation;
    return {
      hash: trace.hash(),
      events: trace.events,
      virtualUs: nowUs,
      history: history.build(),
      failures,
      faults: faults.reports(),
      trace,
      unsupported: simulation.limits.unsupported,
      notes: simulation.limits.notes,
    };
  }

  /** The time is up: what is unfinished now is violated. */
  reportUnfinished(): void {
    for (const violation of this.unfinished()) this.#violated(violation);
  }

  #addServer(name: string, shared: WorkloadState): void {
    const { scenario, simulation } = this;
    const { protocol } = scenario;
    const host: NodeHost = simulation.addNode(name, (env) =>
      protocol.createServer({
        env,
        config: scenario.config,
        servers: this.servers,
        monitor: this.monitor,
        bug: scenario.bug,
        ...(protocol.asksItself === true ? { record: this.#asking.get(host.id)!.record } : {}),
      }),
    );
    if (protocol.asksItself === true) this.#driverOf(host, shared);
  }

  #addClient(name: string, shared: WorkloadState): ClientDriver {
    const { scenario, simulation } = this;
    const host: NodeHost = simulation.addNode(name, (env) =>
      scenario.protocol.createClient({
        env,
        config: scenario.config,
        servers: this.servers,
        monitor: this.monitor,
        bug: scenario.bug,
        complete: (token, outcome) => {
          driver.complete(token, outcome);
        },
        record: (f, key, value) => driver.record(f, key, value),
      }),
    );
    const driver = this.#driverOf(host, shared);
    return driver;
  }

  #driverOf(host: NodeHost, shared: WorkloadState): ClientDriver {
    const { scenario } = this;
    const askers = askersOf(scenario);
    const first = askers.indexOf(host.name);
    const ownName = ({ f }: OperationRequest): string | null =>
      scenario.protocol.asksItself === true ? f : null;
    const listener: DriverListener = {
      onInvoke: (client, id, operation, process, told) => {
        this.partners?.begins(client.id, this.history.length - 1);
        this.follower?.invoke(process, operation, told);
        const known = id ?? ownName(operation);
        if (known !== null) this.#hub.onOperation(known, 'invoke');
      },
      values: new HistoryValues(scenario.protocol),
      onComplete: (client, id, operation, outcome, process) => {
        this.partners?.ends(client.id);
        this.#count(operation, outcome);
        this.#follow(process, outcome);
        if (id !== null)
          this.required.onOutcome(id, outcome, () => momentText(client.name, operation, outcome));
        const known = id ?? ownName(operation);
        if (known !== null) this.#hub.onOperation(known, 'complete');
      },
    };
    const driver = new ClientDriver(
      host,
      this.history,
      shared,
      first,
      askers.length,
      listener,
      scenario.protocol.operationsAtATime,
    );
    this.#asking.set(host.id, driver);
    return driver;
  }

  #watchQuorum(): QuorumWatch | null {
    const { protocol, config, quorumCommitsUs } = this.scenario;
    const { core } = protocol;
    if (quorumCommitsUs === null || core?.commits === undefined) return null;
    const { servers, network, disks } = this;
    return new QuorumWatch(
      core,
      core.commits,
      quorumCommitsUs,
      { config, servers, hosts: this.simulation.hosts, network, disks },
      (violation) => {
        this.#violated(violation);
      },
    );
  }

  #follow(process: number, outcome: Outcome): void {
    if (this.historyViolationEvent !== null) return;
    if (this.follower?.complete(process, outcome) !== true) return;
    this.historyViolationEvent = this.simulation.trace.events;
    this.simulation.stop();
  }

  /** Whether a violation ended the run before its time: what had not happened by then is nobody's fault. */
  get endedAtViolation(): boolean {
    return this.violations.length > 0 || this.historyViolationEvent !== null;
  }

  #count(operation: OperationRequest, outcome: Outcome): void {
    let count = this.operations.get(operation.f);
    if (count === undefined) {
      count = { ok: 0, fail: 0, info: 0, okDuringFaults: 0 };
      this.operations.set(operation.f, count);
    }
    count[outcome.type] += 1;
    if (outcome.type === 'ok' && this.faults.active > 0) count.okDuringFaults += 1;
  }

  #observe(): void {
    const hub = this.#hub;
    const roles = this.roles;
    const { simulation, required, quorumWatch, monitor, partners } = this;
    const { protocol } = this.scenario;
    const watches = monitor !== null && protocol.onEvent !== undefined;
    const watched = this.scenario.required.events.length > 0;
    const nameOf = (node: NodeId): string => simulation.nameOf(node);
    simulation.observer = {
      onMark: (node, name, detail) => {
        roles?.mark(node, name);
        hub.onMark(node, name, detail);
        if (watched) required.onMark(nameOf(node), name, detail);
      },
      onSend: (from, to, message) => {
        hub.onSend(from, to, message);
        partners?.talks(from, to);
        if (watched) required.onMessage('sent', nameOf(from), nameOf(to), message.type, message);
      },
      onDeliver: (from, to, message) => {
        roles?.heard(to);
        hub.onDeliver(from, to, message);
        partners?.talks(to, from);
        if (watched)
          required.onMessage('delivered', nameOf(from), nameOf(to), message.type, message);
      },
      onEvent: (event) => {
        hub.onEvent(event);
        if (watches) protocol.onEvent!(monitor);
        if (quorumWatch !== null && !this.faults.healed) quorumWatch.onEvent(simulation.nowUs);
      },
      onNodeChange: (node, change) => {
        if (this.monitor !== null)
          this.scenario.protocol.onNodeChange?.(this.monitor, node, change);
        if (change === 'crash') this.#asking.get(node)?.onCrash();
      },
      onLog: (node, text) => {
        this.logs.push({ event: simulation.trace.events, node, text });
      },
    };
  }

  #setClocks(): void {
    for (const { node, offsetUs, driftPpm } of this.scenario.clocks) {
      const { clock } = this.simulation.hosts[this.#idOf(node)]!;
      clock.step(offsetUs);
      if (driftPpm !== 0) clock.setDrift(driftPpm, 0);
    }
  }

  #faultWorld(): FaultWorld {
    const { simulation, network, disks, servers, scenario } = this;
    const { view } = scenario.protocol;
    const ask = <T>(node: NodeId, question: 'role' | 'rank', down: T): T => {
      const { program, status } = simulation.hosts[node]!;
      return program === null || status === 'down' ? down : (view[question](program) as T);
    };
    return {
      simulation,
      network,
      disks,
      servers,
      clients: this.drivers.map((driver) => driver.host.id),
      ...(scenario.protocol.asksItself === true
        ? { linked: simulation.hosts.map(({ id }) => id) }
        : {}),
      roleOf: (node) => this.roles?.roleOf(node) ?? ask(node, 'role', ''),
      rankOf: (node) => this.roles?.rankOf(node) ?? ask(node, 'rank', -1),
    };
  }

  #scheduleScript(): void {
    for (const step of this.scenario.script) {
      const driver = this.drivers.find((candidate) => candidate.host.name === step.client)!;
      this.faults.at(step.start, `step ${step.id}`, () => {
        if (!this.faults.healed)
          driver.submit({ f: step.f, key: step.key, value: step.value }, step.id);
      });
    }
  }

  #scheduleWorkload(shared: WorkloadState): void {
    const { workload, protocol } = this.scenario;
    if (workload === null) return;
    const { streams } = this.simulation;
    const sourceOf = (whose: string): OperationSource =>
      new OperationSource(workload, shared, streams.get(`workload/${whose}`), protocol.valueFor);
    if (workload.arrivals !== undefined) {
      const arrivals = new Arrivals(workload.arrivals, streams.get('workload/arrivals'));
      const source = sourceOf('operations');
      this.#openWorkload = new OpenWorkload(this.simulation, arrivals, source, this.drivers);
      this.#openWorkload.goOn();
      return;
    }
    for (const driver of this.drivers) {
      const source = sourceOf(`${driver.host.name}/operations`);
      this.simulation.control(workload.fromUs, `workload ${driver.host.name}`, () => {
        driver.startWorkload(source);
      });
    }
  }

  /** Nobody asks for anything any more; what is under way goes on. */
  stopWorkload(): void {
    this.#openWorkload?.stop();
    for (const driver of this.drivers) {
      driver.stopWorkload();
      driver.clearQueue();
    }
  }

  /** What the protocol says of a server's state: `leader t3 log 1..7 commit 6`, or `down`. */
  describe(node: NodeId): string {
    const { program, status } = this.simulation.hosts[node]!;
    return program === null ? status : this.scenario.protocol.view.describe(program);
  }

  /** Ends the fault phase: no fault begins any more, and those under way end, all or among the core. */
  heal(): void {
    const { core, scenario, servers, simulation } = this;
    if (core === null) {
      this.faults.heal();
      this.enter('healed');
      return;
    }
    const clients = this.drivers.map((driver) => driver.host.id);
    this.faults.healAmong(
      healedNodes(core, scenario, servers, clients),
      lastingFaults(core, simulation.nowUs),
    );
  }

  /** To be called when the fault phase ends. */
  noteStates(): void {
    for (const node of this.servers)
      this.required.onHeal(this.simulation.nameOf(node), this.describe(node));
  }

  #idOf(name: string): NodeId {
    return this.simulation.hosts.findIndex((host) => host.name === name);
  }
}
