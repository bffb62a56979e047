import type { NodeActivity } from '../runtime/index.ts';
import { parseDurationUs } from '../../scenario/spec/units.ts';
import { HttpProbe } from './http-probe.ts';
import type { ReadyCheck } from '../project/index.ts';
import type { PlannedService } from './plan.ts';
import type { Kernel } from './service-runtime.ts';

/** A shorter pause between two I/O operations is a round trip, not idle time. */
const MIN_PAUSE_US = 50_000;
/** The idle time after which a program that has connected to something counts as a worker. */
const CONNECTED_IDLE_US = 1_000_000;
/** A program without a connection is more likely to be a server that is slow to start. */
const UNCONNECTED_IDLE_US = 5_000_000;
/** A program that is never idle counts as a worker after this time. */
const MAX_BUSY_US = 30_000_000;
const HTTP_INTERVAL = '250ms';
const COMMAND_INTERVAL = '1s';
/** Docker's default timeout for one attempt. */
const ATTEMPT_TIMEOUT_US = 30_000_000;

/** Starts one attempt of a health check, and returns a function that aborts it. */
export type Attempt = (onResult: (failure: string | null) => void) => (reason: string) => void;

/** Decides when one process of a service is ready. */
export class Readiness {
  /** The result of the last failed attempt, such as `status 503`. */
  lastFailure: string | null = null;
  readonly #check: ReadyCheck;
  readonly #kernel: Kernel;
  readonly #activity: NodeActivity | undefined;
  readonly #mainArgv: string | undefined;
  readonly #runCommand: Attempt | undefined;
  readonly #startUs: number;
  #lastIoUs: number;
  #idleUs = 0;
  #hasPassed = false;
  /** The time of the next attempt, or the deadline of the current one. */
  #dueUs = 0;
  #abort: ((reason: string) => void) | null = null;

  constructor(
    { ready = {}, mainArgv }: PlannedService,
    kernel: Kernel,
    activity: NodeActivity | undefined,
    runCommand: Attempt | undefined,
  ) {
    this.#check = ready;
    this.#mainArgv = mainArgv;
    this.#kernel = kernel;
    this.#activity = activity;
    this.#runCommand = runCommand;
    this.#startUs = this.#nowUs;
    this.#lastIoUs = this.#startUs;
  }

  get #nowUs(): number {
    return this.#kernel.tcp.host.simulation.nowUs;
  }

  onIo(): void {
    this.#idleUs += this.#getPauseUs();
    this.#lastIoUs = this.#nowUs;
  }

  /** Starts an attempt if one is due, and returns true once the process is ready. */
  poll(): boolean {
    const { http, port, log, command } = this.#check;
    const { tcp, files } = this.#kernel;
    // The process is ahead of simulated time, so it has not yet done what it appears to have done.
    if (tcp.host.isComputing || tcp.host.aheadUs > 0) {
      this.onIo();
      return false;
    }
    if (files.lastCall?.atUs === this.#nowUs) this.onIo();
    if (!this.#isMainProcess()) [this.#idleUs, this.#lastIoUs] = [0, this.#nowUs];
    if (log !== undefined) return this.#activity!.hasLoggedAwaitedText;
    const isListening = port === undefined ? tcp.ports.length > 0 : tcp.ports.includes(port);
    if (http === undefined && port !== undefined) return isListening;
    const hasStarted = isListening || (http === undefined && this.#hasSettled());
    if (http === undefined && command === undefined) return hasStarted;
    if (hasStarted && !this.#hasPassed && this.#nowUs >= this.#dueUs) this.#attempt();
    return this.#hasPassed;
  }

  /** Call this when the process has ended. */
  cancel(): void {
    this.#abort?.('the process ended');
  }

  /** False while an earlier step of the command runs, such as a migration or a `sleep`. */
  #isMainProcess(): boolean {
    const { process } = this.#kernel.tcp.host.program as { process?: NodeJS.Process };
    return this.#mainArgv === undefined || process?.argv.slice(1).join(' ') === this.#mainArgv;
  }

  #getPauseUs(): number {
    const pauseUs = this.#nowUs - this.#lastIoUs;
    return pauseUs >= MIN_PAUSE_US ? pauseUs : 0;
  }

  #hasSettled(): boolean {
    const isConnected = this.#activity?.connections.some(({ isOpen }) => isOpen) === true;
    return (
      this.#idleUs + this.#getPauseUs() >=
        (isConnected ? CONNECTED_IDLE_US : UNCONNECTED_IDLE_US) ||
      this.#nowUs - this.#startUs >= MAX_BUSY_US
    );
  }

  #attempt(): void {
    if (this.#abort !== null) {
      this.#abort('no result within 30 s');
      return;
    }
    const {
      http,
      port,
      interval = http === undefined ? COMMAND_INTERVAL : HTTP_INTERVAL,
    } = this.#check;
    const onResult = (failure: string | null): void => {
      this.#abort = null;
      this.#hasPassed = failure === null;
      this.lastFailure = failure;
      this.#dueUs = this.#nowUs + parseDurationUs(interval);
    };
    this.#dueUs = this.#nowUs + ATTEMPT_TIMEOUT_US;
    if (http === undefined) {
      this.#abort = this.#runCommand!(onResult);
      return;
    }
    const { tcp } = this.#kernel;
    const probe = new HttpProbe(tcp, port ?? tcp.ports[0]!, http, onResult);
    this.#abort = (reason) => {
      probe.failed(reason);
    };
  }
}
