import { relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import type {
  ClientContext,
  ClientProgram,
  OperationRequest,
  Outcome,
  ServerContext,
} from '../../protocols/index.ts';
import type { HttpClient, ServiceProcess } from '../../services/runtime/index.ts';
import {
  HOUSEKEEPING_TIMER,
  IncarnationEnv,
  ProcessExit,
  type ContextKey,
  type Message,
  type NodeEnv,
  type NodeId,
  type Simulation,
} from '../../sim/index.ts';
import {
  fact,
  describeValue,
  isInternalFrame,
  parseFramePlace,
  toError,
} from '../../util/index.ts';
import type { RunNote } from '../../sim/index.ts';
import { listUserFrames } from '../../scenario/checks/exceptions.ts';
import type { WaitingInterval } from '../node-internals/index.ts';
import { getKernel, runtime } from '../lifecycle/service-runtime.ts';
import { SetupError } from '../../scenario/run/setup-error.ts';
import { recordChoices } from './choices.ts';
import type { AdapterConfig, Contract, Perform } from './contract.ts';
import { findProgrammingError, isBrokenInput } from './errors.ts';
import { AdapterExits, type WatchedNode } from './exits.ts';
import type { AdapterContext, AdapterSettings } from './options.ts';
import { staggerStart } from './start-time.ts';
import { Transport } from './transport.ts';

type NodeContext<Monitor> =
  | ServerContext<AdapterConfig, Monitor>
  | ClientContext<AdapterConfig, Monitor>;

/** The result of {@link AdapterNode.within} when the time is up. */
export const TIMED_OUT: unique symbol = Symbol('timed out');

const MISTAKE: ContextKey<SetupError> = Symbol('mistake in the adapter');
/** Unlike `/tmp`, it cannot contain the project, whose location must not affect a run. */
const DIRECTORY = '/splitbrain-data';
/** The time that an operation waits for the client to start, in timeouts. */
const START_TIMEOUTS = 4;
/** A longer interval is no heartbeat, retry or lease. */
const MIN_HOUSEKEEPING_TIMEOUTS = 5;

/** @throws SetupError if the run was stopped because the adapter broke its contract. */
export function throwAdapterMistake(simulation: Simulation): void {
  const mistake = simulation.context.get(MISTAKE);
  if (mistake !== undefined) throw mistake;
}

function findUserFrame(error: Error): string {
  const isOwn = (frame: string): boolean =>
    !/node:|\(<anonymous>\)/.test(frame) && !isInternalFrame(frame);
  return listUserFrames(error).find(isOwn) ?? '';
}

function createDirectory(env: NodeEnv): void {
  const { system } = getKernel(env).files;
  if (system.find(DIRECTORY).inode !== undefined) return;
  system.makeFolder(DIRECTORY, 0o777);
  system.endSync(system.beginSync(system.root), false);
}

/** A simulated Node.js process that runs a contract's server or client, and through it the adapter. */
export class AdapterNode<Monitor = unknown> implements ClientProgram {
  readonly env: NodeEnv;
  /** Null when invariants are turned off. */
  readonly monitor: Monitor | null;
  readonly timeoutMs: number;
  readonly transport: Transport;
  /** The contract's own state of this node, for its reports. */
  state: unknown;
  /** Set once the process has started. */
  context!: AdapterContext;
  readonly #settings: AdapterSettings;
  readonly #contract: Contract<Monitor>;
  readonly #node: NodeContext<Monitor>;
  readonly #process: ServiceProcess;
  readonly #exits: AdapterExits;
  readonly #watched: WatchedNode;
  /** The program may change its own working directory. */
  readonly #projectFolder = process.cwd();
  #timers!: Pick<typeof globalThis, 'setTimeout' | 'clearTimeout' | 'setImmediate'>;
  #exported!: Promise<Readonly<Record<string, unknown>>>;
  /** Resolves to the error message if `client()` throws. */
  #client: Promise<Perform | string> | null = null;
  /** The result of `server()` or of a similar export. */
  #started: Readonly<Record<string, unknown>> | undefined;
  #requests = 0;
  #intervalsAtStart = Infinity;
  #housekeeping: readonly WaitingInterval[] = [];

  /** @param servers See {@link AdapterContext.servers}. */
  constructor(
    settings: AdapterSettings,
    contract: Contract<Monitor>,
    node: NodeContext<Monitor>,
    servers: readonly string[],
  ) {
    const { env } = node;
    this.env = env;
    this.monitor = node.monitor ?? null;
    this.timeoutMs = node.config.timeoutUs / 1_000;
    this.transport = new Transport(this);
    if ('complete' in node) this.transport.unhandledReason = 'the client is not listening';
    this.#settings = settings;
    this.#contract = contract;
    this.#node = node;
    const createContext = (http: HttpClient, load: (name: string) => unknown): void => {
      this.#timers = load('timers') as typeof globalThis;
      this.context = {
        name: env.name,
        servers,
        directory: DIRECTORY,
        timeoutMs: this.timeoutMs,
        http,
      };
    };
    createDirectory(env);
    this.#process = runtime.loaded.createFunctionProcess(
      // A reused process could keep state in its packages and built-in modules.
      { ...runtime.loaded.getMachines(env), pool: null },
      env,
      (_context, open) => this.#main(open),
      createContext,
      settings.env,
    );
    this.#process.setEntry(settings.entry);
    const host = IncarnationEnv.hostOf(env);
    this.#exits = AdapterExits.of(host.simulation);
    this.#watched = this.#exits.watch(host);
  }

  /** Code that catches the exception of `process.exit` runs on, but must have no effect. */
  get hasEnded(): boolean {
    return this.#watched.host.env !== this.env;
  }

  get program(): ServiceProcess {
    return this.#process;
  }

  async #main(open: (file: string) => unknown): Promise<void> {
    if (!('complete' in this.#node)) staggerStart(this.env, this.#node.servers.length);
    this.#exported = Promise.resolve(
      this.#contract.createExports?.(this, open) ?? this.#load(open),
    );
    await this.#exported;
    if (!('complete' in this.#node)) {
      await this.#contract.startServer!(this);
      this.#offerHousekeeping();
    }
    // A crash loop must show even if no further operation arrives.
    else if (this.#watched.crashes > 0) await this.#startClient();
  }

  /** Only the first tick may come early: a shorter period could break an expiry that is correct. */
  #offerHousekeeping(): void {
    this.#housekeeping = this.#process
      .listWaitingIntervals()
      .filter(({ periodMs }) => periodMs > MIN_HOUSEKEEPING_TIMEOUTS * this.timeoutMs);
    const longestMs = Math.max(0, ...this.#housekeeping.map(({ periodMs }) => periodMs));
    // By then each of them has ticked, so the timer does nothing unless a fault fires it.
    if (longestMs > 0) this.env.setTimer(HOUSEKEEPING_TIMER, 2_000 * longestMs);
  }

  async #load(open: (file: string) => unknown): Promise<Readonly<Record<string, unknown>>> {
    try {
      return (await open(this.#settings.entry)) as Readonly<Record<string, unknown>>;
    } catch (error) {
      const { host, activity, files } = this.#watched;
      // The cause can be a fault once the file has used the network or the disk.
      const mayBeFault =
        host.boots > 1 || activity.connections.length > 0 || files.lastDiskError !== null;
      if (mayBeFault || this.hasEnded) throw error;
      return this.reject(
        `it failed to load (${String(error)})`,
        'Correct the file, or install its packages',
      );
    }
  }

  /**
   * Calls an export of the adapter with the context and `members`, and returns its result.
   * @param required The functions that the result must have.
   */
  async start<Result>(name: string, members: object, required: readonly string[]): Promise<Result> {
    const start = (await this.#exported)[name];
    const example = `export function ${name}(context) { return { ${required.join(', ')} }; }`;
    if (typeof start !== 'function')
      this.reject(
        `it does not export a function \`${name}\`, which the contract "${this.#settings.contract}" needs`,
        `Add \`${example}\``,
      );
    const result: unknown = await (start as (context: object) => unknown)({
      ...this.context,
      ...members,
    });
    const missing = required.find(
      (member) => typeof (result as Record<string, unknown> | undefined)?.[member] !== 'function',
    );
    if (missing !== undefined)
      this.reject(
        `${name}() returned ${describeValue(result)} without a function \`${missing}\``,
        `Write \`${example}\``,
      );
    this.#intervalsAtStart = this.#process.countIntervals();
    this.#watched.hasStarted = true;
    this.#started = result as Readonly<Record<string, unknown>> | undefined;
    return result as Result;
  }

  /** Returns a function to call once the result of `member` is known, if an observer wants its line. */
  watchReturn(member: string, returned: unknown): (() => void) | undefined {
    const { observer, lineFinder } = this.#watched.host.simulation;
    if (observer?.onReturn === undefined || lineFinder === null) return undefined;
    const findLines = lineFinder.watchReturn(this.#started?.[member], returned);
    return () => {
      observer.onReturn!(this.env.id, findLines());
    };
  }

  inspectState(): unknown {
    const started = this.#started;
    if (typeof started?.['state'] !== 'function') return undefined;
    return (started as { state(): unknown }).state() ?? null;
  }

  /** Counts the running intervals beyond those that the adapter started with. */
  countAddedIntervals(): number {
    return Math.max(0, this.#process.countIntervals() - this.#intervalsAtStart);
  }

  async hasExport(name: string): Promise<boolean> {
    return (await this.#exported)[name] !== undefined;
  }

  /** Ends the command with an error about the adapter, even if its library catches the exception. */
  reject(problem: string, fix: string): never {
    const { simulation } = IncarnationEnv.hostOf(this.env);
    const file = this.#findCaller() ?? relative(this.#projectFolder, this.#settings.entry);
    simulation.stop();
    throw simulation.context.getOrCreate(
      MISTAKE,
      () =>
        new SetupError(
          `${file}, on ${this.env.name}: ${this.#process.paths.toHostText(problem)}. ${fix}.`,
        ),
    );
  }

  /** Returns the user's file and line, if their code is calling a function of the context. */
  #findCaller(): string | undefined {
    const error = new Error();
    runtime.loaded.PortableStacks.restore(error);
    const place = parseFramePlace(findUserFrame(error));
    if (place === null) return undefined;
    const path = place.file.startsWith('file:') ? fileURLToPath(place.file) : place.file;
    return `${relative(this.#projectFolder, path)}:${place.line}`;
  }

  /** Adds a line to the summary about something that the run does not test. */
  note(message: string, options: Pick<RunNote, 'isDetail'> = {}): void {
    IncarnationEnv.hostOf(this.env).simulation.limits.note({
      kind: 'adapter',
      message,
      ...options,
    });
  }

  /** Keeps the run from passing, because it does not test something that the code relies on. */
  markUntested(message: string): void {
    IncarnationEnv.hostOf(this.env).simulation.limits.untested.add(message);
  }

  /** Handles an exception that `member` threw to the suite, and returns its message. */
  logError(member: string, thrown: unknown): string {
    if (this.hasEnded) throw new ProcessExit('the process has ended');
    const error = toError(thrown);
    const bug = findProgrammingError(error);
    runtime.loaded.PortableStacks.restore(bug);
    if (bug === undefined) this.#exits.onCaught(this.#watched, member, error);
    else if (isBrokenInput(bug) && this.#exits.isDisturbed)
      this.note(`${member}() threw a ${bug.name} that a broken connection can explain.`);
    else if (bug.name === 'ReferenceError' || this.#isAdapterMistake(bug))
      this.reject(`${member}() threw ${String(bug)}`, 'Correct the function');
    else this.reportError(member, bug);
    this.env.log(() => `${member}() threw ${String(error)}`);
    this.env.tell?.(() => fact`gets "${String(error)}" from ${member}()`);
    return error.message;
  }

  /** A failed assertion, or an error in the library, is a finding that needs a seed and a replay. */
  #isAdapterMistake(error: Error): boolean {
    const { entry } = this.#settings;
    const frame = findUserFrame(error);
    return (
      error.name !== 'AssertionError' &&
      [entry, pathToFileURL(entry).href].some((file) => frame.includes(`${file}:`))
    );
  }

  /** Fails the run, but leaves the process running. */
  reportError(member: string, error: Error): void {
    const { host } = this.#watched;
    runtime.loaded.PortableStacks.restore(error);
    const summary = fact`${member}() threw on ${host.name}: ${error.name}: ${error.message}`;
    if (!this.hasEnded) host.simulation.recordFailure(host, error, { summary });
  }

  /** Returns an id that is unique within the run. */
  createId(): string {
    return `${this.env.name}.${this.env.incarnation}.${++this.#requests}`;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.#timers.setTimeout(resolve, ms));
  }

  /** Resolves after the pending promise jobs, at the same time. */
  nextTurn(): Promise<void> {
    return new Promise((resolve) => this.#timers.setImmediate(resolve));
  }

  /** Waits for `work` on this node's clock. The work itself continues after a timeout. */
  async within<Value>(ms: number, work: Value | Promise<Value>): Promise<Value | typeof TIMED_OUT> {
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<typeof TIMED_OUT>((resolve) => {
      timer = this.#timers.setTimeout(resolve, ms, TIMED_OUT);
    });
    try {
      return await Promise.race([work, timeout]);
    } finally {
      this.#timers.clearTimeout(timer);
    }
  }

  perform(operation: OperationRequest, token: number): void {
    this.#process.call(async () => {
      (this.#node as ClientContext<AdapterConfig>).complete(token, await this.#perform(operation));
    });
  }

  #startClient(): Promise<Perform | string> {
    this.#client ??= this.#contract.startClient(this).catch((error: unknown) => {
      this.#client = null;
      return this.logError('client', error);
    });
    return this.#client;
  }

  async #perform(operation: OperationRequest): Promise<Outcome> {
    const started = await this.within(START_TIMEOUTS * this.timeoutMs, this.#startClient());
    if (typeof started === 'function')
      return started({ ...operation, choices: recordChoices(this.env, operation) });
    await this.sleep(this.timeoutMs / 4);
    return {
      type: 'fail',
      error: started === TIMED_OUT ? 'client() has not returned' : `client() threw: ${started}`,
    };
  }

  onStart(): void {
    this.#process.onStart();
  }

  onTimer(name: string): void {
    if (name !== HOUSEKEEPING_TIMER) this.#process.onTimer(name);
    else for (const interval of this.#housekeeping) interval.advance();
  }

  onStop(): void {
    this.#process.onStop();
  }

  onMessage(from: NodeId, message: Message): void {
    this.#process.call(() => this.transport.deliver(from, message));
  }
}
