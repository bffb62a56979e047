import { type Fact, toFact, factText } from '../../util/index.ts';
import {
  describeArgument,
  findDurationMistake,
  findMessageMistake,
  findNameMistake,
  findNodeMistake,
} from './call-mistakes.ts';
import { CallWatcher } from './call-watcher.ts';
import type { CallResult, Disk, Message, NodeEnv, NodeId, Task, TaskStep } from './env.ts';
import { MARK } from './event-kind.ts';
import type { NodeHost } from './node-host.ts';
import { ProcessExit } from './ports.ts';
import type { RandomStream } from './random.ts';
import { NodeRandomStream } from './node-random.ts';
import { CallStep, SleepStep, UNAWAITED_RESULT } from './tasks.ts';

const NO_DETAIL: Readonly<Record<string, unknown>> = Object.freeze({});

/**
 * The {@link NodeEnv} of one incarnation. After that incarnation has ended, its methods have no
 * effect.
 * @internal
 */
export class IncarnationEnv implements NodeEnv {
  readonly id: NodeId;
  readonly name: string;
  readonly nodeCount: number;
  readonly incarnation: number;
  readonly disk: Disk;
  readonly #host: NodeHost;
  /** Caches streams by purpose, because building the full name costs more than drawing a number. */
  readonly #streams = new Map<string, RandomStream>();
  #watcher: CallWatcher | null = null;

  /** Returns the machine behind an env. This is for simulator internals, not for node code. */
  static hostOf(env: NodeEnv): NodeHost {
    if (!(env instanceof IncarnationEnv))
      throw new TypeError(
        'expected the original env that was passed to the node, not a copy or wrapper',
      );
    return env.#host;
  }

  /** Turns on the checks that take time, and that only a node of the user needs. */
  static watchCalls(env: NodeEnv): void {
    if (env instanceof IncarnationEnv)
      env.#watcher = env.#host.simulation.callWatcher ??= new CallWatcher();
  }

  /** Like `sleepAsync`, for another function that the user's code must await. */
  static sleepFor(env: NodeEnv, name: string, delayUs: number): Promise<void> {
    if (!(env instanceof IncarnationEnv)) return env.sleepAsync(delayUs);
    env.#checkWait('sleep', delayUs);
    return env.#sleepWatched(name, delayUs);
  }

  constructor(host: NodeHost, disk: Disk) {
    this.#host = host;
    this.id = host.id;
    this.name = host.name;
    this.nodeCount = host.simulation.hosts.length;
    this.incarnation = host.incarnation;
    this.disk = disk;
  }

  /** Fails the run at the user's line, even if the node catches the error. */
  reject(method: string, mistake: string): never {
    const error = new RangeError(`env.${method}(): ${mistake}`);
    const host = this.#host;
    if (host.env === this) host.simulation.recordFailure(host, error);
    throw error;
  }

  #check(method: string, mistake: string | null): void {
    if (mistake !== null) this.reject(method, mistake);
  }

  #checkSend(method: string, to: NodeId, message: Message): void {
    const { hosts } = this.#host.simulation;
    this.#check(method, findNodeMistake(hosts, to) ?? findMessageMistake(message));
  }

  #checkWait(method: 'sleep' | 'call', us: number): void {
    this.#check(method, findDurationMistake(us));
    if (this.#watcher === null) return;
    this.#watcher.onDelay(this.#host, method, us);
    if (!this.#watcher.countWait())
      this.reject(method, 'a loop calls it without waiting. Put `await` or `yield*` before it');
  }

  nameOf(id: NodeId): string {
    if (typeof id !== 'number')
      this.#check('nameOf', findNodeMistake(this.#host.simulation.hosts, id));
    return this.#host.simulation.nameOf(id);
  }

  wallUs(): number {
    return this.#host.clock.wallUs(this.#host.nowUs);
  }

  monotonicUs(): number {
    return this.#host.clock.monotonicUs(this.#host.nowUs);
  }

  random(purpose: string): RandomStream {
    let stream = this.#streams.get(purpose);
    if (stream === undefined) {
      stream = this.#host.simulation.streams.get(`node/${this.name}/${purpose}`, NodeRandomStream);
      this.#streams.set(purpose, stream);
    }
    return stream;
  }

  send(to: NodeId, message: Message): void {
    this.#checkSend('send', to, message);
    const host = this.#host;
    if (host.env === this) host.simulation.transport.send(host.id, to, message, 0);
  }

  reply(to: NodeId, replyTo: number, message: Message): void {
    const host = this.#host;
    if (!(replyTo > 0))
      this.reject(
        'reply',
        `replyTo is ${describeArgument(replyTo)}, but must be the positive number that onMessage received (0 means a one-way message)`,
      );
    this.#checkSend('reply', to, message);
    if (host.env === this) host.simulation.transport.send(host.id, to, message, -replyTo);
  }

  setTimer(name: string, delayUs: number): void {
    const host = this.#host;
    if (host.env !== this) return;
    this.#check('setTimer', findNameMistake(name) ?? findDurationMistake(delayUs));
    this.#watcher?.onDelay(host, 'setTimer', delayUs, name);
    host.timers.set(name, delayUs);
    host.simulation.observer?.onAct?.(this.id, { kind: 'timer', name, delayUs });
  }

  cancelTimer(name: string): void {
    this.#check('cancelTimer', findNameMistake(name));
    const host = this.#host;
    if (host.env !== this) return;
    const { observer } = host.simulation;
    if (observer?.onAct !== undefined && host.timers.getRemainingUs(name) < Infinity)
      observer.onAct(this.id, { kind: 'timer', name, delayUs: null });
    host.timers.cancel(name);
  }

  spawn(task: Task<unknown>): void {
    if (
      typeof (task as Partial<Task> | undefined)?.next !== 'function' ||
      Symbol.asyncIterator in task
    )
      this.reject(
        'spawn',
        `expected a started generator, such as this.run(), got ${describeArgument(task)}. For an async function, use spawnAsync()`,
      );
    const host = this.#host;
    if (host.env === this) host.tasks.spawn(task);
  }

  sleep(delayUs: number): SleepStep & Task {
    this.#checkWait('sleep', delayUs);
    const step = new SleepStep(this, delayUs) as SleepStep & Task;
    this.#watcher?.onStep(this.#host, step);
    return step;
  }

  call<M extends Message = Message>(
    to: NodeId,
    message: Message,
    timeoutUs: number,
  ): CallStep<M> & Task<CallResult<M>> {
    this.#checkSend('call', to, message);
    this.#checkWait('call', timeoutUs);
    const step = new CallStep<M>(this, to, message, timeoutUs) as CallStep<M> & Task<CallResult<M>>;
    this.#watcher?.onStep(this.#host, step);
    return step;
  }

  spawnAsync(task: () => Promise<unknown>): void {
    if (typeof task !== 'function')
      this.reject('spawnAsync', 'expected a function, such as () => this.run()');
    const host = this.#host;
    if (host.env !== this) return;
    const running = task();
    if (typeof (running as Partial<typeof running> | undefined)?.catch !== 'function')
      this.reject('spawnAsync', 'expected an async function. For a generator, use spawn()');
    host.asyncTasks.track('a task started with env.spawnAsync', running);
  }

  sleepAsync(delayUs: number): Promise<void> {
    this.#checkWait('sleep', delayUs);
    return this.#watcher === null
      ? this.wait({ kind: 'sleep', delayUs })
      : this.#sleepWatched('env.sleepAsync', delayUs);
  }

  #sleepWatched(name: string, delayUs: number): Promise<void> {
    const host = this.#host;
    if (host.env !== this) return this.wait({ kind: 'sleep', delayUs });
    return (host.simulation.callWatcher ??= new CallWatcher()).sleep(host, name, delayUs);
  }

  callAsync<M extends Message = Message>(
    to: NodeId,
    message: Message,
    timeoutUs: number,
  ): Promise<CallResult<M>> {
    this.#checkSend('call', to, message);
    this.#checkWait('call', timeoutUs);
    const result = this.wait<CallResult<M>>({ kind: 'call', to, message, timeoutUs });
    if (this.#watcher === null) return result;
    const early = { get: () => this.reject('callAsync', UNAWAITED_RESULT) };
    return Object.defineProperties(result, { ok: early, message: early });
  }

  wait<T>(step: TaskStep): Promise<T> {
    return this.#host.asyncTasks.wait<T>(this, step);
  }

  exit(reason: string): never {
    throw new ProcessExit(reason);
  }

  mark(name: string, detail: Readonly<Record<string, unknown>> = NO_DETAIL): void {
    this.#check('mark', findNameMistake(name));
    const host = this.#host;
    if (host.env !== this) return;
    const { simulation } = host;
    const digest = simulation.digester.of(detail) ^ simulation.digester.ofString(name);
    const text =
      simulation.trace.level === 'off'
        ? undefined
        : (simulation.observer?.describeMark?.(host.id, name, detail) ??
          simulation.observer?.createMarkFact?.(host.id, name, detail));
    simulation.record(
      MARK,
      host.id,
      -1,
      0,
      digest,
      text === undefined
        ? { name, detail }
        : { name, detail, text: factText(toFact(text)), fact: toFact(text) },
    );
    simulation.observer?.onMark?.(host.id, name, detail);
  }

  tell(text: () => Fact): void {
    const host = this.#host;
    if (host.env === this)
      host.simulation.observer?.onAct?.(this.id, { kind: 'told', text: text() });
  }

  log(text: string | (() => string)): void {
    const { trace, observer, callWatcher } = this.#host.simulation;
    const isPrinted = observer?.onPrint !== undefined && callWatcher !== null;
    if ((trace.level !== 'full' && !isPrinted) || this.#host.env !== this) return;
    const line = typeof text === 'function' ? text() : text;
    if (trace.level === 'full') observer?.onLog?.(this.id, line);
    if (isPrinted) observer.onPrint?.(this.id, line);
  }
}

/** Whether `node` is `name`, or `name` followed by a number. For example, `c` matches c1 and c2. */
export function matchesNodeName(node: string, name: string): boolean {
  return node === name || (node.startsWith(name) && /^\d+$/.test(node.slice(name.length)));
}

/** Returns the start date of the node's simulation, in ms since 1970. */
export function getEpochMs(env: NodeEnv): number {
  return IncarnationEnv.hostOf(env).simulation.epochMs;
}

/** Returns what `Date.now()` is on the node. */
export function readDateMs(env: NodeEnv): number {
  return getEpochMs(env) + Math.floor(env.wallUs() / 1_000);
}
