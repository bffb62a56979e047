import type { NodeActivity } from '../runtime/index.ts';
import type { ContextKey, NodeHost, Simulation } from '../../sim/index.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import { getKernel } from './service-runtime.ts';
import { parseDurationUs } from '../../scenario/spec/units.ts';
import { listDependencies } from './check-lifecycle.ts';
import { DatabaseSetup } from './database-setup.ts';
import type { DependencyCondition } from '../project/index.ts';
import type { PlannedService } from './plan.ts';
import { Readiness, type Attempt } from './readiness.ts';
import type { SetupProblem } from './setup-problem.ts';
import { describeEarlyExit, describeTimeout, type ProcessEnd } from './start-up-problems.ts';
import { reportPhase } from '../../util/index.ts';

const DEFAULT_TIMEOUT = '2m';
/** Readiness is checked after every event. These ticks cover the periods without one. */
const TICK_US = 250_000;

const MAX_ATTEMPTS: ContextKey<number> = Symbol('start attempts');

/** Ends the set-up when a service has failed this often, although no other one was still starting. */
export function limitStartAttempts(simulation: Simulation, count: number): void {
  simulation.context.set(MAX_ATTEMPTS, count);
}

interface Member {
  readonly service: PlannedService;
  readonly host: NodeHost;
  state: 'waiting' | 'starting' | 'ready' | 'completed';
  deadlineUs: number;
  /** Null while the process is down. */
  readiness: Readiness | null;
  /** Exists once a process without a health check listens. */
  databaseSetup?: DatabaseSetup | undefined;
  lastEnd: ProcessEnd | null;
  /** The exits that no slower service can explain. */
  failureCount: number;
}

interface StartUpOptions {
  readonly services: readonly PlannedService[];
  /** The jobs whose results the servers already have. */
  readonly completed: readonly string[];
  readonly createCommandProbe: (service: PlannedService, host: NodeHost) => Attempt | undefined;
  readonly fail: (problem: SetupProblem) => void;
}

/** Starts each service when its dependencies allow it, and tracks which ones are ready. */
export class StartUp {
  readonly #simulation: Simulation;
  readonly #options: StartUpOptions;
  readonly #members: ReadonlyMap<number, Member>;
  #nextTickUs = 0;

  constructor(simulation: Simulation, options: StartUpOptions) {
    this.#simulation = simulation;
    this.#options = options;
    // The shrinker may have removed replicas.
    const members = simulation.hosts.flatMap((host): Member[] => {
      const service = options.services.find(({ nodes }) => nodes.includes(host.name));
      if (service === undefined) return [];
      const state = options.completed.includes(service.name) ? 'completed' : 'waiting';
      const unstarted = { deadlineUs: Infinity, readiness: null, lastEnd: null, failureCount: 0 };
      return [{ service, host, state, ...unstarted }];
    });
    this.#members = new Map(members.map((member) => [member.host.id, member]));
  }

  has(node: number): boolean {
    return this.#members.has(node);
  }

  isStarting(node: number): boolean {
    return this.#members.get(node)?.state === 'starting';
  }

  onSend(node: number): void {
    this.#members.get(node)?.readiness?.onIo();
  }

  /** Call this after every event. Returns true if every service is ready and every job is done. */
  advance(): boolean {
    const members = [...this.#members.values()];
    for (const member of members) if (member.state === 'starting') this.#poll(member);
    const started = new Set<PlannedService>();
    for (const member of members)
      if (member.state === 'waiting' && this.#canStart(member, members)) {
        this.#start(member);
        started.add(member.service);
      }
    if (started.size > 0) reportPhase(describeStart([...started]));
    const isDone = members.every((member) => satisfies(member, 'ready'));
    const simulation = this.#simulation;
    if (!isDone && simulation.nowUs >= this.#nextTickUs) {
      this.#nextTickUs = simulation.nowUs + TICK_US;
      simulation.control(this.#nextTickUs, 'check readiness', () => undefined);
    }
    return isDone;
  }

  onEnd(node: number, end: ProcessEnd): void {
    const member = this.#members.get(node);
    if (member === undefined || member.state === 'completed') return;
    const { service, host, state } = member;
    member.readiness?.cancel();
    member.readiness = null;
    member.databaseSetup = undefined;
    member.lastEnd = end;
    // A script that is not marked as a job may also finish, unless a health check waits for it.
    if (end.code === 0 && (state === 'ready' || !hasHealthCheck(service)))
      member.state = 'completed';
    else if (end.willRestart && this.#mayTryAgain(member)) member.state = 'starting';
    else this.#options.fail(describeEarlyExit(service, host, end));
  }

  #mayTryAgain(member: Member): boolean {
    const isWaiting = [...this.#members.values()].some(
      ({ state, lastEnd }) => state === 'starting' && lastEnd === null,
    );
    if (!isWaiting) member.failureCount += 1;
    return member.failureCount < (this.#simulation.context.get(MAX_ATTEMPTS) ?? Infinity);
  }

  #canStart({ service }: Member, members: readonly Member[]): boolean {
    return listDependencies(service).every(([name, condition]) =>
      members.every((other) => other.service.name !== name || satisfies(other, condition)),
    );
  }

  #start(member: Member): void {
    member.state = 'starting';
    member.deadlineUs = this.#simulation.nowUs + parseDurationUs(getTimeout(member.service));
    this.#simulation.start(member.host.id);
  }

  #isSettingUpDatabase(member: Member, activity: NodeActivity | undefined): boolean {
    const isListening = activity !== undefined && activity.machine.ports.length > 0;
    if (!isListening || hasHealthCheck(member.service)) return false;
    member.databaseSetup ??= new DatabaseSetup(activity);
    // The wait must not turn a short `ready.timeout` into a failure.
    return this.#simulation.nowUs < member.deadlineUs && member.databaseSetup.isRunning();
  }

  #poll(member: Member): void {
    const { service, host } = member;
    if (service.job !== true && host.env !== null) {
      const activity = ServiceActivity.find(this.#simulation)?.services.get(host.id);
      member.readiness ??= new Readiness(
        service,
        getKernel(host.env),
        activity,
        this.#options.createCommandProbe(service, host),
      );
      if (member.readiness.poll() && !this.#isSettingUpDatabase(member, activity)) {
        member.state = 'ready';
        return;
      }
    }
    if (this.#simulation.nowUs < member.deadlineUs) return;
    this.#options.fail(
      describeTimeout(service, host, {
        timeout: getTimeout(service),
        lastEnd: member.lastEnd,
        lastFailure: member.readiness?.lastFailure ?? null,
      }),
    );
  }
}

function describeStart(services: readonly PlannedService[]): string {
  const verb = services.every(({ job }) => job === true) ? 'running' : 'starting';
  return `${verb} ${services.map(({ name }) => name).join(', ')}`;
}

function satisfies({ state, host }: Member, condition: DependencyCondition): boolean {
  if (state === 'completed') return true;
  return condition === 'started' ? host.incarnation > 0 : state === 'ready';
}

function hasHealthCheck({ ready = {} }: PlannedService): boolean {
  return (ready.http ?? ready.port ?? ready.log ?? ready.command) !== undefined;
}

function getTimeout({ ready }: PlannedService): string {
  return ready?.timeout ?? DEFAULT_TIMEOUT;
}
