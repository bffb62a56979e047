import { type Fact, toFact, factText } from '../../util/index.ts';
import type { CallResult, Disk, Message, NodeEnv, NodeId, Task } from './env.ts';
import { MARK } from './event-kind.ts';
import type { NodeHost } from './node-host.ts';
import { ProcessExit } from './ports.ts';
import type { RandomStream } from './random.ts';
import { CallStep, SleepStep } from './tasks.ts';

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

  /** Returns the machine behind an env. This is for simulator internals, not for node code. */
  static hostOf(env: NodeEnv): NodeHost {
    if (!(env instanceof IncarnationEnv))
      throw new TypeError(
        'expected the original env that was passed to the node, not a copy or wrapper',
      );
    return env.#host;
  }

  constructor(host: NodeHost, disk: Disk) {
    this.#host = host;
    this.id = host.id;
    this.name = host.name;
    this.nodeCount = host.simulation.hosts.length;
    this.incarnation = host.incarnation;
    this.disk = disk;
  }

  nameOf(id: NodeId): string {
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
      stream = this.#host.simulation.streams.get(`node/${this.name}/${purpose}`);
      this.#streams.set(purpose, stream);
    }
    return stream;
  }

  send(to: NodeId, message: Message): void {
    const host = this.#host;
    if (host.env === this) host.simulation.transport.send(host.id, to, message, 0);
  }

  reply(to: NodeId, replyTo: number, message: Message): void {
    const host = this.#host;
    if (!(replyTo > 0))
      throw new RangeError(
        `env.reply(): replyTo is ${replyTo}, but must be the positive number that onMessage received (0 means a one-way message)`,
      );
    if (host.env === this) host.simulation.transport.send(host.id, to, message, -replyTo);
  }

  setTimer(name: string, delayUs: number): void {
    const host = this.#host;
    if (host.env !== this) return;
    host.timers.set(name, delayUs);
    host.simulation.observer?.onAct?.(this.id, { kind: 'timer', name, delayUs });
  }

  cancelTimer(name: string): void {
    const host = this.#host;
    if (host.env !== this) return;
    const { observer } = host.simulation;
    if (observer?.onAct !== undefined && host.timers.getRemainingUs(name) < Infinity)
      observer.onAct(this.id, { kind: 'timer', name, delayUs: null });
    host.timers.cancel(name);
  }

  spawn(task: Task<unknown>): void {
    const host = this.#host;
    if (host.env === this) host.tasks.spawn(task);
  }

  sleep(delayUs: number): Task {
    return new SleepStep(delayUs);
  }

  call<M extends Message = Message>(
    to: NodeId,
    message: Message,
    timeoutUs: number,
  ): Task<CallResult<M>> {
    return new CallStep<M>(to, message, timeoutUs);
  }

  spawnAsync(task: () => Promise<unknown>): void {
    const host = this.#host;
    if (host.env === this) host.asyncTasks.spawn(task);
  }

  sleepAsync(delayUs: number): Promise<void> {
    return this.#host.asyncTasks.sleep(this, delayUs);
  }

  callAsync<M extends Message = Message>(
    to: NodeId,
    message: Message,
    timeoutUs: number,
  ): Promise<CallResult<M>> {
    return this.#host.asyncTasks.call<M>(this, to, message, timeoutUs);
  }

  exit(reason: string): never {
    throw new ProcessExit(reason);
  }

  mark(name: string, detail: Readonly<Record<string, unknown>> = NO_DETAIL): void {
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

  log(text: () => string): void {
    const { simulation } = this.#host;
    if (simulation.trace.level === 'full' && this.#host.env === this)
      simulation.observer?.onLog?.(this.id, text());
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
