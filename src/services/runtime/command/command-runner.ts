import {
  IncarnationEnv,
  type NodeEnv,
  type NodeHost,
  type NodeProgram,
  type TcpMachine,
} from '../../../sim/index.ts';
import { toError } from '../../../util/index.ts';
import type { Machines } from '../machines.ts';
import { getActivity } from '../node-activity.ts';
import type { Crash } from '../process/process-lifecycle.ts';
import { startServiceProcess, type ServiceProcess } from '../service-process.ts';
import type { CommandPlan, CommandStep } from './command-plan.ts';
import { createUtilityStart } from './utility-processes.ts';

/** The time between two steps. Without it, a loop in a script would stop the clock. */
const STEP_GAP_US = 1_000;
const SIGTERM_EXIT_CODE = 143;

interface PendingStep {
  readonly step: CommandStep;
  readonly mayFail: boolean;
}

/** The exit code so far, and whether an `exit` is leaving its shell. */
interface Progress {
  code: number;
  isExiting: boolean;
}

/** Yields the steps of a plan in order. The caller stores each one's exit code in `progress`. */
function* walk(
  plan: CommandPlan,
  progress: Progress,
  mayFail: boolean,
): Generator<PendingStep, void> {
  if (progress.isExiting) return;
  const hasPassed = (): boolean => progress.code === 0 && !progress.isExiting;
  switch (plan.kind) {
    case 'status':
      progress.code = plan.code;
      return;
    case 'exit':
      progress.isExiting = true;
      return;
    case 'sequence':
      for (const step of plan.steps) yield* walk(step, progress, mayFail);
      return;
    case 'if':
      yield* walk(plan.test, progress, mayFail);
      yield* walk(hasPassed() ? plan.body : plan.otherwise, progress, mayFail);
      return;
    case 'while':
      for (
        yield* walk(plan.test, progress, mayFail);
        hasPassed();
        yield* walk(plan.test, progress, mayFail)
      ) {
        yield { step: { kind: 'sleep', forUs: 0 }, mayFail };
        yield* walk(plan.body, progress, mayFail);
      }
      yield* walk({ kind: 'status', code: 0 }, progress, mayFail);
      return;
    case 'shell':
      yield* walk(plan.body, progress, mayFail);
      progress.isExiting = false;
      return;
    case 'may-fail':
      yield* walk(plan.body, progress, true);
      return;
    case 'node':
    case 'echo':
    case 'sleep':
    case 'mkdir':
    case 'connect':
      yield { step: plan, mayFail };
  }
}

/** Plays the part of the shell: runs the steps of a command on one node, one at a time. */
class CommandRunner implements NodeProgram {
  /** Null while the command is running, or if it was killed. */
  exitCode: number | null = null;
  readonly #machines: Machines;
  readonly #host: NodeHost;
  readonly #tcp: TcpMachine;
  readonly #progress: Progress = { code: 0, isExiting: false };
  readonly #steps: Generator<PendingStep, void>;
  #next: PendingStep | undefined;
  /** Null between processes. */
  #current: ServiceProcess | null = null;
  #isStopping = false;

  constructor(machines: Machines, env: NodeEnv, plan: CommandPlan) {
    this.#machines = machines;
    this.#host = IncarnationEnv.hostOf(env);
    this.#tcp = machines.tcp.machineOf(env.id);
    this.#steps = walk(plan, this.#progress, false);
    getActivity(this.#tcp).recordStart();
    this.#advance();
  }

  /** The `process` object of the running step. */
  get process(): NodeJS.Process | undefined {
    return this.#current?.process;
  }

  onStart(): void {
    this.#runNext();
  }

  onTimer(name: string): void {
    if (this.#current === null) this.#runNext();
    else this.#current.onTimer(name);
  }

  onStop(): void {
    this.#isStopping = true;
    getActivity(this.#tcp).recordStopRequest();
    if (this.#current === null) this.#end(SIGTERM_EXIT_CODE);
    else this.#current.onStop();
  }

  describe(): string {
    return this.#current?.describe() ?? '';
  }

  #advance(code?: number): void {
    if (code !== undefined) this.#progress.code = code;
    this.#next = this.#steps.next().value ?? undefined;
  }

  #runNext(): void {
    const env = this.#host.env!;
    if (this.#next === undefined) {
      this.#end(this.#progress.code);
      return;
    }
    const { step, mayFail } = this.#next;
    if (step.kind === 'echo') {
      this.#print(step.text);
      this.#advance(0);
      this.#runNext();
    } else if (step.kind === 'sleep') {
      this.#advance(0);
      env.setTimer('sleep', Math.max(step.forUs, STEP_GAP_US));
    } else {
      const start = step.kind === 'node' ? step.start : createUtilityStart(step);
      this.#current = startServiceProcess(this.#machines, env, start);
      this.#current.onExit = (code, crash) => this.#continueAfter(code, crash, mayFail);
      this.#current.onStart();
    }
  }

  /** Returns false if the process was the last one, so that its end is the end of the node. */
  #continueAfter(code: number, crash: Crash | null, mayFail: boolean): boolean {
    if (!this.#isStopping) this.#advance(code);
    const isLast =
      this.#next === undefined && this.#progress.code === code && !(mayFail && crash !== null);
    if (this.#isStopping || isLast) {
      this.exitCode = code;
      return false;
    }
    const host = this.#host;
    if (crash !== null && mayFail) this.#print(String(toError(crash.error)));
    else if (crash !== null) host.simulation.recordFailure(host, toError(crash.error));
    this.#current = null;
    host.replaceProcess();
    this.#tcp.processEnded(false);
    host.env!.setTimer('next step', STEP_GAP_US);
    return true;
  }

  #print(line: string): void {
    getActivity(this.#tcp).recordLogLine(line);
    this.#host.print(line);
  }

  #end(code: number): void {
    this.exitCode = code;
    getActivity(this.#tcp).recordExit(code);
    this.#host.crash('exit', `exit code ${code}`);
  }
}

/** Starts a resolved command on a node. */
export function startCommand(
  machines: Machines,
  env: NodeEnv,
  plan: CommandPlan,
): NodeProgram & { readonly exitCode: number | null } {
  return plan.kind === 'node'
    ? startServiceProcess(machines, env, plan.start)
    : new CommandRunner(machines, env, plan);
}

// Reports label each node with the class name of its program.
Object.defineProperty(CommandRunner, 'name', { value: 'Service' });
