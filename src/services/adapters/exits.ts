// Decides which exits of an adapter's processes fail the run. The services' `Restarter` restarts them.

import { because, fact, type Fact } from '../../checker/index.ts';
import type { NodeActivity, ProcessExitRecord } from '../../services/runtime/index.ts';
import {
  CallLog,
  IncarnationEnv,
  type ContextKey,
  type MachineFiles,
  type NodeEnv,
  type NodeHost,
  type Simulation,
} from '../../sim/index.ts';
import { getOrCreate, isInternalFrame, toError } from '../../util/index.ts';
import { RESTART_ADVICE } from '../../scenario/checks/exceptions.ts';
import type { ExitRules, ExitRulesOptions } from '../../scenario/model/supervision.ts';
import { findFinalExit } from '../activity/service-activity.ts';
import { isCausedByOutage } from '../lifecycle/outage.ts';
import { allowsRestart, MIN_LOOP_FAILURES, Restarter } from '../lifecycle/restarter.ts';
import { getKernel, runtime } from '../lifecycle/service-runtime.ts';
import { parseDurationUs } from '../../scenario/spec/units.ts';
import { findProgrammingError, hasDiskErrorCode } from './errors.ts';
import type { AdapterSettings } from './options.ts';

const EXITS: ContextKey<AdapterExits> = Symbol('exits of the adapter');
/** A process that gives up on its disk may need this long to shut down. */
const SHUTDOWN_TIMEOUTS = 2;
/** Enough to get past the simulator's frames to the caller of `process.exit`. */
const EXIT_STACK_FRAMES = 30;
/** A Go library panics when one of its invariants is broken. */
const GO_CRASHES: readonly string[] = ['panic', 'fatal error'];
const SERVICE_RESTART_US = 100_000;
const EXIT_ON_EIO = "if (error.code === 'EIO') process.exit(1);";

interface Machine {
  readonly host: NodeHost;
  readonly activity: NodeActivity;
  readonly files: MachineFiles;
  pausedAtUs: number;
}

/** The record of one node, across its processes. */
export interface WatchedNode extends Machine {
  readonly restarter: Restarter;
  /** Whether `server` or `client` has returned in the current process. */
  hasStarted: boolean;
  /** The exits that no disk error explains. */
  crashes: number;
  /** Those of them that neither a fault nor a dependency explains. */
  unprovokedCrashes: number;
  isLooping: boolean;
}

interface ProcessEnd {
  readonly exit: ProcessExitRecord;
  readonly error: Error;
  readonly isThrown: boolean;
  /** Whether a disk error explains and excuses it. */
  readonly isForDisk: boolean;
}

export class AdapterExits implements ExitRules {
  readonly #simulation: Simulation;
  readonly #settings: AdapterSettings;
  readonly #options: ExitRulesOptions;
  readonly #nodes = new Map<number, WatchedNode>();
  readonly #services = new Map<number, Machine>();
  readonly #hints = new Map<string, Fact>();
  /** Null until the heal. */
  #unhealed: readonly string[] | null = null;

  static of(simulation: Simulation): AdapterExits {
    return simulation.context.get(EXITS)!;
  }

  /** Allows a service to exit after a disk error. Its own policy covers its other exits. */
  static watchService(env: NodeEnv): void {
    const host = IncarnationEnv.hostOf(env);
    const { tcp, files } = getKernel(env);
    const machine = { host, activity: runtime.loaded.getActivity(tcp), files, pausedAtUs: 0 };
    AdapterExits.of(host.simulation).#services.set(host.id, machine);
  }

  constructor(simulation: Simulation, settings: AdapterSettings, options: ExitRulesOptions) {
    this.#simulation = simulation;
    this.#settings = settings;
    this.#options = options;
    simulation.context.getOrCreate(EXITS, () => this);
    // The calls show whether a dependency was failing at a crash.
    if (settings.restart !== undefined) CallLog.of(simulation);
  }

  /** Whether a fault or a lossy link may have disturbed the code so far. */
  get isDisturbed(): boolean {
    return this.#options.mayLose || this.#options.hasFaultActed();
  }

  get isRecovering(): boolean {
    return [...this.#nodes.values()].some(
      (node) => this.#mayLoop(node) && node.restarter.isRecovering,
    );
  }

  /** Call it at the start of each process. */
  watch(host: NodeHost): WatchedNode {
    const node = getOrCreate(this.#nodes, host.id, () => {
      const { tcp, files } = getKernel(host.env!);
      const activity = runtime.loaded.getActivity(tcp);
      activity.observe('service');
      // A crash that fails the run is restarted too, or it would hide the bugs that follow it.
      const restarter = new Restarter(host, 'always', activity);
      const counts = { pausedAtUs: 0, crashes: 0, unprovokedCrashes: 0 };
      return { host, activity, files, restarter, ...counts, hasStarted: false, isLooping: false };
    });
    node.hasStarted = false;
    return node;
  }

  onNodeChange(id: number, change: string): void {
    const own = this.#nodes.get(id);
    const node = own ?? this.#services.get(id);
    if (node === undefined) return;
    const { nowUs } = this.#simulation;
    if (change === 'crash' && own !== undefined) this.#onEnd(own);
    else if (change === 'crash') this.#onServiceEnd(node);
    if (change === 'pause') node.pausedAtUs = nowUs;
    // A paused process cannot react to the error.
    if (change === 'resume' && node.files.lastDiskError !== null)
      node.files.lastDiskError.atUs += nowUs - node.pausedAtUs;
  }

  onHeal(unhealed: readonly string[]): void {
    this.#unhealed = unhealed;
    for (const { restarter } of this.#nodes.values()) {
      restarter.deadlineUs = this.#simulation.elapsedUs + this.#options.recoveryUs;
      restarter.onHeal();
    }
  }

  listHints(): Fact[] {
    return [...this.#hints.values()].map((hint) => because(RESTART_ADVICE, hint));
  }

  /** Call it with an error that `member` threw to the suite, after which the process carries on. */
  onCaught(node: WatchedNode, member: string, error: Error): void {
    if (!this.followsDiskError(node, error)) return;
    getOrCreate(
      this.#hints,
      'survived disk error',
      () =>
        fact`${node.host.name} kept running after a disk error in ${member}(). Assume 'fsync never fails', or catch the error there and exit, to be restarted: ${EXIT_ON_EIO}`,
    );
  }

  /** Whether the disk gave this process an error just now, or earlier if `error` passes it on. */
  followsDiskError({ host, files }: Machine, error: Error): boolean {
    const last = files.lastDiskError;
    if (last?.incarnation !== host.incarnation) return false;
    const shutdownUs = SHUTDOWN_TIMEOUTS * parseDurationUs(this.#settings.timeout);
    return this.#simulation.nowUs - last.atUs <= shutdownUs || hasDiskErrorCode(error);
  }

  /** Returns null if a fault has ended the process. Withdraws the failure of an excused exception. */
  #readEnd(node: Machine): ProcessEnd | null {
    const { host, activity } = node;
    const { failures } = this.#simulation;
    const last = failures.at(-1);
    const isThrown =
      last?.node === host.id && last.incarnation === host.incarnation && last.summary === undefined;
    const exit = findFinalExit(activity);
    if (exit === undefined && !isThrown) return null;
    const error = isThrown ? last.error : createExitError(exit!);
    const isForDisk =
      this.#settings.restart !== 'no' &&
      findProgrammingError(error) === undefined &&
      this.followsDiskError(node, error);
    if (isThrown && isForDisk) failures.pop();
    // Without an exit, a fault has asked the process to stop, and restarts it.
    return exit === undefined ? null : { exit, error, isThrown, isForDisk };
  }

  #onServiceEnd(service: Machine): void {
    if (this.#readEnd(service)?.isForDisk !== true) return;
    const { host } = service;
    const { incarnation } = host;
    this.#simulation.control(host.nowUs + SERVICE_RESTART_US, `restart ${host.name}`, () => {
      if (host.isDown && host.incarnation === incarnation) this.#simulation.start(host.id);
    });
  }

  #onEnd(node: WatchedNode): void {
    const end = this.#readEnd(node);
    if (end === null) return;
    const { host, restarter } = node;
    const { exit, error, isThrown, isForDisk } = end;
    if (isThrown && !isForDisk) this.#simulation.failures.pop();
    const isRestarted = isForDisk || this.#mayRestart(host);
    if (isRestarted) restarter.onExit(1, exit.uptimeUs);
    if (isForDisk) return;
    const advice = this.#findObjection(node, exit, error, isThrown);
    node.crashes += 1;
    if (advice === null) this.#tolerate(host, error);
    else
      this.#simulation.recordFailure(host, error, {
        advice,
        ...(!isThrown && { summary: fact`${host.name} ${error.message}` }),
      });
    if (isRestarted) this.#checkLoop(node, error);
  }

  /** A restart that the user has not declared must not break an assumption. */
  #mayRestart({ name }: NodeHost): boolean {
    const { restart, assumes = [], maelstrom } = this.#settings;
    if (restart !== undefined) return restart !== 'no';
    if (maelstrom !== undefined && maelstrom.keepsState !== true) return false;
    if (this.#options.clients.includes(name)) return true;
    return !assumes.includes('keeps no state on disk') && !assumes.includes('servers do not crash');
  }

  /** Returns the advice for a crash that fails the run, or null if the restart policy allows it. */
  #findObjection(
    node: WatchedNode,
    { code }: ProcessExitRecord,
    error: Error,
    isThrown: boolean,
  ): Fact | null {
    const { restart = 'no' } = this.#settings;
    if (findProgrammingError(error) !== undefined || GO_CRASHES.includes(error.name))
      return fact`No restart policy allows a programming error. To search past it, run \`fuzz\` with --known.`;
    if (isThrown && !this.isDisturbed && !this.#needsDependency(node, error))
      return fact`No restart policy allows an exception without a fault. To search past it, run \`fuzz\` with --known.`;
    if (allowsRestart(restart, code, node.crashes)) return null;
    const policy = code === 0 ? 'always' : 'on-failure';
    return fact`If your deployment restarts this process every time, set adapter.restart to '${policy}'.`;
  }

  #needsDependency({ hasStarted, activity }: WatchedNode, error: Error): boolean {
    return !hasStarted || isCausedByOutage(error, activity, true);
  }

  #tolerate({ name }: NodeHost, error: Error): void {
    const role = this.#options.clients.includes(name) ? 'client' : 'server';
    this.#simulation.limits.note({
      kind: 'adapter',
      message: `A ${role} crashed (${error.name}) and was restarted, as \`adapter.restart\` allows.`,
    });
    this.#hints.set('last restart', fact`Last restart: ${name}, after ${String(error)}`);
  }

  /** Without a policy, the first crash has failed the run, unless it is a known failure. */
  #mayLoop({ host, crashes, isLooping }: WatchedNode): boolean {
    if (crashes === 0 || isLooping || this.#unhealed?.includes(host.name) === true) return false;
    return (
      this.#mayRestart(host) && (this.#settings.restart !== undefined || this.#options.runsToEnd)
    );
  }

  #checkLoop(node: WatchedNode, cause: Error): void {
    const { host, restarter } = node;
    const isCalm = this.#unhealed?.length === 0 || !this.isDisturbed;
    if (isCalm && !this.#needsDependency(node, cause)) node.unprovokedCrashes += 1;
    if (!this.#mayLoop(node)) return;
    node.isLooping =
      node.unprovokedCrashes >= MIN_LOOP_FAILURES || restarter.isCrashLooping(Infinity);
    if (!node.isLooping) return;
    const error = new Error('the process keeps crashing', { cause });
    this.#simulation.recordFailure(host, Object.assign(error, { name: 'CrashLoop', stack: '' }), {
      summary: fact`${host.name} is in a crash loop: it keeps crashing although no fault affects it`,
    });
  }
}

/** Call it during the exit, so that the stack tells one call of `process.exit` from another. */
function createExitError(exit: ProcessExitRecord): Error {
  const log = exit.lastLogLine === null ? '' : `. Last log line: ${exit.lastLogLine}`;
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = EXIT_STACK_FRAMES;
  const error = new Error(
    `exited with code ${exit.code}${log}`,
    'uncaughtError' in exit ? { cause: toError(exit.uncaughtError) } : {},
  );
  Error.stackTraceLimit = stackTraceLimit;
  runtime.loaded.PortableStacks.restore(error);
  const [heading, ...frames] = error.stack!.split('\n');
  const caller = frames.findIndex((frame) => !isInternalFrame(frame));
  const stack = [heading, ...(caller < 0 ? [] : frames.slice(caller))].join('\n');
  return Object.assign(error, { name: 'Exit', stack });
}
