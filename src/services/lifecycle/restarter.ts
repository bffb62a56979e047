import type { NodeActivity } from '../runtime/index.ts';
import type { NodeHost, Simulation } from '../../sim/index.ts';
import { findFinalExit, ServiceActivity } from '../activity/service-activity.ts';
import type { RestartPolicy } from '../project/index.ts';

// The delays and the uptime are those of Docker's restart manager.
const FIRST_DELAY_US = 100_000;
const MAX_DELAY_US = 60_000_000;
const STABLE_UPTIME_US = 10_000_000;
/** A process that a fault restarted is watched for this long, in case it fails on what it finds. */
const FAULT_UPTIME_US = 1_000_000;
export const MIN_LOOP_FAILURES = 4;
/** The time that dependencies have to recover in a run without a liveness phase. */
const RECOVERY_US = 5_000_000;

const restarters = new WeakMap<NodeHost, Restarter>();

/** Whether a policy restarts a process that exits with `code` after `count` earlier restarts. */
export function allowsRestart(policy: RestartPolicy, code: number, count: number): boolean {
  if (!policy.startsWith('on-failure')) return policy !== 'no';
  // As in Docker, `on-failure:0` has no limit.
  return code !== 0 && count < (Number(policy.split(':')[1] ?? 0) || Infinity);
}

/** Restarts the process of one node according to its policy. */
export class Restarter {
  readonly policy: RestartPolicy;
  /** The number of restarts so far. */
  count = 0;
  /** The number of consecutive processes that failed before they were stable. */
  failures = 0;
  /** True once the process has failed with no attempt left. */
  hasGivenUp = false;
  /** The end of the liveness bound, once it has passed. */
  deadlineUs: number | null = null;
  readonly #host: NodeHost;
  readonly #activity: NodeActivity | undefined;
  #delayUs = 0;
  #lastFailureUs = 0;
  /** The incarnation whose restart is pending. */
  #pending = -1;

  /** @param activity The record of a node that is not a service. */
  constructor(host: NodeHost, policy: RestartPolicy, activity?: NodeActivity) {
    this.#host = host;
    this.policy = policy;
    this.#activity = activity;
    restarters.set(host, this);
  }

  /** Returns undefined for a node without a restart policy. */
  static find(host: NodeHost): Restarter | undefined {
    return restarters.get(host);
  }

  get #simulation(): Simulation {
    return this.#host.simulation;
  }

  get #isPending(): boolean {
    return this.#host.isDown && this.#pending === this.#host.incarnation;
  }

  /** Whether it is too early to tell if the service has recovered. */
  get isRecovering(): boolean {
    const host = this.#host;
    const activity =
      this.#activity ?? ServiceActivity.find(this.#simulation)?.services.get(host.id);
    if (activity === undefined || host.keptDown) return false;
    if (host.isDown)
      return this.#isPending ? this.failures > 0 : findFinalExit(activity) === undefined;
    const uptimeUs = host.nowUs - activity.startedUs;
    if (this.failures > 0) return uptimeUs < STABLE_UPTIME_US;
    return activity.startedUs > this.#simulation.originUs && uptimeUs < FAULT_UPTIME_US;
  }

  /** Whether the process keeps failing although its dependencies have had time to recover. */
  isCrashLooping(healedUs: number): boolean {
    const sinceUs = this.deadlineUs ?? healedUs + RECOVERY_US;
    return (
      this.failures >= MIN_LOOP_FAILURES && this.#lastFailureUs >= sinceUs && this.isRecovering
    );
  }

  /** Handles an exit that no fault asked for. Returns true if the process will be restarted. */
  onExit(code: number, uptimeUs: number): boolean {
    const simulation = this.#simulation;
    if (uptimeUs >= STABLE_UPTIME_US) this.forgetFailures();
    this.failures = code === 0 ? 0 : this.failures + 1;
    if (code !== 0) this.#lastFailureUs = simulation.elapsedUs;
    const isAllowed = allowsRestart(this.policy, code, this.count);
    this.hasGivenUp = code !== 0 && !isAllowed;
    if (!isAllowed) return false;
    this.count += 1;
    this.#delayUs = Math.min(Math.max(FIRST_DELAY_US, 2 * this.#delayUs), MAX_DELAY_US);
    const { incarnation, name, nowUs } = this.#host;
    this.#pending = incarnation;
    simulation.control(nowUs + this.#delayUs, `restart ${name} (${this.policy})`, () => {
      if (this.#pending === incarnation) this.#startIfPending();
    });
    return true;
  }

  /**
   * Skips the remaining delay, which after a long outage would exceed the time that a service has
   * to recover. The service still has to become stable.
   */
  onHeal(): void {
    if (this.failures === 0) return;
    this.#delayUs = 0;
    this.failures = 1;
    this.#startIfPending();
  }

  forgetFailures(): void {
    this.#delayUs = 0;
    this.failures = 0;
  }

  #startIfPending(): void {
    if (this.#isPending) this.#simulation.start(this.#host.id);
  }
}
