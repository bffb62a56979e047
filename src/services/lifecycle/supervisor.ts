// Overview: Runs services as Docker Compose does. `plan.ts` validates the options. For each run,
// this file drives the set-up: `start-up.ts` starts services and jobs in dependency order and waits
// for `readiness.ts`, then the `setup` hook runs, and only then clients and faults begin. The run's
// clock reads 0 until that point. `restarter.ts` applies restart policies, and `prepared-jobs.ts`
// runs the jobs once for all seeds.

import type { NodeHost, Simulation } from '../../sim/index.ts';
import { findFinalExit, ServiceActivity } from '../activity/service-activity.ts';
import { listSetupHints } from '../activity/service-notes.ts';
import { getKernel } from './service-runtime.ts';
import { parseDurationUs } from '../../scenario/spec/units.ts';
import { CommandProbes, PROBE_NODE } from './command-probes.ts';
import { isCausedByOutage } from './outage.ts';
import type { LifecyclePlan } from './plan.ts';
import { Readiness } from './readiness.ts';
import { Restarter } from './restarter.ts';
import { requestSetup } from './setup-data.ts';
import { createSetupError, type SetupProblem } from './setup-problem.ts';
import { describeHookFailure, type ProcessEnd } from './start-up-problems.ts';
import { StartUp } from './start-up.ts';
import type { Supervision, SupervisorOptions } from '../../scenario/model/supervision.ts';
import { reportPhase } from '../../util/index.ts';

const FIRST_CLIENT = 'client1';
const HOOK_TIMEOUT = '5m';
const RECOVERY_POLL_US = 100_000;
/** Longer than Docker's longest delay, so that a crash loop shows within this time. */
const MAX_RECOVERY_WAIT_US = 120_000_000;

/** Starts and restarts the services of one run. */
export class Supervisor implements Supervision {
  readonly #simulation: Simulation;
  readonly #plan: LifecyclePlan;
  readonly #options: SupervisorOptions;
  readonly #startUp: StartUp;
  /** The node that runs `setup`. A contract has its own names for the clients. */
  readonly #hookNode: string | undefined;
  readonly #probes: CommandProbes | null;
  readonly #restarters: Restarter[] = [];
  #problem: SetupProblem | null = null;
  #phase: 'services' | 'hook' | 'after hook' | 'test' = 'services';

  constructor(simulation: Simulation, plan: LifecyclePlan, options: SupervisorOptions) {
    this.#simulation = simulation;
    this.#plan = plan;
    this.#options = options;
    this.#hookNode = options.clients.includes(FIRST_CLIENT) ? FIRST_CLIENT : options.clients[0];
    simulation.setOrigin(Infinity);
    const probeHost = simulation.hosts.find(({ name }) => name === PROBE_NODE);
    this.#probes =
      probeHost && plan.setupNodes.includes(PROBE_NODE) ? new CommandProbes(probeHost) : null;
    this.#startUp = new StartUp(simulation, {
      services: plan.services,
      completed: options.prepared.jobs,
      createCommandProbe: ({ name }, host) => this.#probes?.createAttempt(name, host),
      fail: (problem) => {
        this.#fail(problem);
      },
    });
    for (const host of simulation.hosts) {
      const { restart = 'no' } = plan.services.find(({ nodes }) => nodes.includes(host.name)) ?? {};
      if (restart !== 'no') this.#restarters.push(new Restarter(host, restart));
    }
    simulation.control(options.prepared.endUs, 'start of set-up', () => {
      for (const { id, name } of simulation.hosts)
        if (!this.#startUp.has(id) && ![...options.clients, ...plan.setupNodes].includes(name))
          simulation.start(id);
    });
  }

  get isRecovering(): boolean {
    return this.#restarters.some(({ isRecovering }) => isRecovering);
  }

  throwIfFailed(): void {
    const simulation = this.#simulation;
    // A service that used an unsupported feature makes the run inconclusive instead.
    if (this.#problem !== null && simulation.limits.rejectedAt === null)
      throw createSetupError(this.#problem, simulation.streams.seed, listSetupHints(simulation));
  }

  onSend(node: number): void {
    if (this.#phase !== 'test') this.#startUp.onSend(node);
  }

  onEvent(): void {
    if (this.#phase === 'test' || this.#problem !== null) return;
    if (!this.#startUp.advance() || this.#phase === 'hook') return;
    if (this.#phase === 'services' && this.#plan.hook !== null && this.#hookNode !== undefined)
      this.#runHook();
    else this.#endSetup();
  }

  onCrash(node: number): void {
    const host = this.#simulation.hosts[node]!;
    const end = this.#handleExit(host);
    if (end === null) return;
    if (this.#probes !== null && host.name === PROBE_NODE) {
      if (end.error !== undefined) this.#simulation.failures.pop();
      this.#probes.onExit(end.code, end.error);
      return;
    }
    if (this.#phase === 'test') return;
    if (this.#phase === 'hook' && host.name === this.#hookNode)
      this.#fail(describeHookFailure(this.#plan.hook!, host, end, HOOK_TIMEOUT));
    else this.#startUp.onEnd(node, end);
  }

  createReadyCheck(node: number): (() => boolean) | undefined {
    const { name, env } = this.#simulation.hosts[node]!;
    const service = this.#plan.services.find(({ nodes }) => nodes.includes(name));
    const { http, port, log, command } = service?.ready ?? {};
    if (command !== undefined || (http ?? port ?? log) === undefined) return undefined;
    const activity = ServiceActivity.find(this.#simulation)?.services.get(node);
    const readiness = new Readiness(service!, getKernel(env!), activity, undefined);
    return () => readiness.poll();
  }

  onHeal(): void {
    for (const restarter of this.#restarters) restarter.onHeal();
  }

  awaitRecovery(then: () => void, sinceUs: number = this.#simulation.elapsedUs): void {
    const simulation = this.#simulation;
    for (const restarter of this.#restarters) restarter.deadlineUs = sinceUs;
    const isDecided =
      !this.isRecovering ||
      this.#restarters.some((restarter) => restarter.isCrashLooping(sinceUs)) ||
      simulation.elapsedUs - sinceUs >= MAX_RECOVERY_WAIT_US;
    if (isDecided) then();
    else
      simulation.control(simulation.nowUs + RECOVERY_POLL_US, 'wait for restarts', () => {
        this.awaitRecovery(then, sinceUs);
      });
  }

  /** Applies the node's restart policy. Returns null if a fault ended the process. */
  #handleExit(host: NodeHost): ProcessEnd | null {
    const { failures } = this.#simulation;
    const all = ServiceActivity.find(this.#simulation);
    const activity = all?.services.get(host.id) ?? all?.clients.get(host.id);
    const exit = activity && findFinalExit(activity);
    const last = failures.at(-1);
    const error =
      last?.node === host.id && last.incarnation === host.incarnation ? last.error : undefined;
    if (activity === undefined || exit === undefined)
      return error === undefined ? null : { code: 1, error, willRestart: false };
    const uptimeUs = host.nowUs - activity.startedUs;
    const willRestart = Restarter.find(host)?.onExit(exit.code, uptimeUs) ?? false;
    exit.isRestartedByPolicy = willRestart;
    if (willRestart && error !== undefined && this.#isExpectedCrash(host, error)) {
      failures.pop();
      exit.toleratedError = error;
    }
    return { code: exit.code, error, willRestart };
  }

  #isExpectedCrash({ id }: NodeHost, error: Error): boolean {
    if (this.#phase !== 'test' && this.#startUp.isStarting(id)) return true;
    const node = ServiceActivity.find(this.#simulation)!.services.get(id)!;
    return isCausedByOutage(error, node, this.#phase !== 'test' || this.#options.hasFaultActed());
  }

  /** Runs `setup` in a process of its own, so that every client starts in the same state. */
  #runHook(): void {
    const simulation = this.#simulation;
    const host = simulation.hosts.find(({ name }) => name === this.#hookNode)!;
    this.#phase = 'hook';
    reportPhase('running setup');
    requestSetup(simulation, () => {
      simulation.control(host.nowUs, 'setup returned', () => {
        this.#phase = 'after hook';
        host.crash('exit', 'setup returned');
      });
    });
    simulation.start(host.id);
    simulation.control(simulation.nowUs + parseDurationUs(HOOK_TIMEOUT), 'setup deadline', () => {
      if (this.#phase === 'hook')
        this.#fail(describeHookFailure(this.#plan.hook!, host, null, HOOK_TIMEOUT));
    });
  }

  #endSetup(): void {
    const simulation = this.#simulation;
    this.#phase = 'test';
    reportPhase(null);
    simulation.control(simulation.nowUs, 'end of set-up', () => {
      simulation.setOrigin(simulation.nowUs);
      ServiceActivity.find(simulation)?.forgetSetup(this.#plan.setupNodes);
      for (const restarter of this.#restarters) restarter.forgetFailures();
      this.#options.onReady();
    });
  }

  #fail(problem: SetupProblem): void {
    this.#problem ??= problem;
    this.#simulation.stop();
  }
}
