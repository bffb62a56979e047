import type { CallResult, Message, NodeId, Task, TaskStep } from './env.ts';
import { WAKE } from './event-kind.ts';
import type { NodeHost } from './node-host.ts';
import { Numbered } from './numbered.ts';
import { WakeLane } from './wake-lane.ts';

/**
 * Something that waits for time or for a reply: a generator task, or one promise of an async task.
 * @internal
 */
export interface RunningTask {
  readonly id: number;
  generator: Task<unknown> | null;
  resolve: ((value: unknown) => void) | null;
  /** As of a named timer: the queue holds one live event for a task, and one of an older generation is ignored. */
  generation: number;
  /** When that event comes, in true time; Infinity when there is none. */
  eventAtUs: number;
  /** The place of that event among those of its time. */
  tie: number;
  /** The call it waits for, or 0. */
  call: number;
  deadlineMonotonicUs: number;
  /** The trace row in which the wait began. */
  cause: number;
  before: RunningTask | null;
  after: RunningTask | null;
}

/**
 * What `yield* env.sleep(...)` and `yield* env.call(...)` run: one step, then its result. Cheaper than a generator of its own, and
 * one object is the iterator, its step and what each turn gives, which the caller reads at once.
 */
abstract class StepIterator<T> implements Generator<TaskStep, T, unknown> {
  done = true;
  value: unknown = this;

  next(value?: unknown): IteratorResult<TaskStep, T> {
    // The first turn hands out the step, the second one ends with what came back.
    this.done = !this.done;
    if (this.done) this.value = value;
    return this as IteratorResult<TaskStep, T>;
  }

  return(value: T): IteratorResult<TaskStep, T> {
    return { done: true, value };
  }

  throw(error: unknown): IteratorResult<TaskStep, T> {
    throw error;
  }

  [Symbol.iterator](): this {
    return this;
  }

  [Symbol.dispose](): void {
    this.done = false;
  }
}

/** The step of `env.sleep`. */
export class SleepStep extends StepIterator<void> {
  readonly kind = 'sleep';
  readonly delayUs: number;

  constructor(delayUs: number) {
    super();
    this.delayUs = delayUs;
  }
}

/** The step of `env.call`. */
export class CallStep<M extends Message> extends StepIterator<CallResult<M>> {
  readonly kind = 'call';
  readonly to: NodeId;
  readonly message: Message;
  readonly timeoutUs: number;

  constructor(to: NodeId, message: Message, timeoutUs: number) {
    super();
    this.to = to;
    this.message = message;
    this.timeoutUs = timeoutUs;
  }
}

const TIMED_OUT: CallResult = Object.freeze({ ok: false, reason: 'timeout' });

/** Timeouts are mostly constants. */
const MOST_LANES = 16;

/**
 * The tasks of one incarnation; dropped whole with it: a promise of a dead incarnation never
 * settles.
 * @internal
 */
export class TaskRunner {
  readonly #host: NodeHost;
  /** Those that go on, in the order in which they began. */
  #first: RunningTask | null = null;
  #last: RunningTask | null = null;
  /** Who waits for the answer to a call. */
  readonly #calls = new Numbered<RunningTask>();
  /** By how long a call waits. */
  readonly #lanes = new Map<number, WakeLane>();
  #nextId = 1;

  constructor(host: NodeHost) {
    this.#host = host;
  }

  spawn(generator: Task<unknown>): void {
    this.#advance(this.#add(generator, null), undefined);
  }

  /** For async tasks: `resolve` is called once, when `step` has its result. */
  wait(step: TaskStep, resolve: (value: unknown) => void): void {
    this.#begin(this.#add(null, resolve), step);
  }

  #add(generator: Task<unknown> | null, resolve: ((value: unknown) => void) | null): RunningTask {
    const id = this.#nextId++;
    const task: RunningTask = {
      id,
      generator,
      resolve,
      generation: 0,
      eventAtUs: Infinity,
      tie: 0,
      call: 0,
      deadlineMonotonicUs: 0,
      cause: -1,
      before: this.#last,
      after: null,
    };
    if (this.#last === null) this.#first = task;
    else this.#last.after = task;
    this.#last = task;
    return task;
  }

  /** Whether some task waits for time or a reply. */
  get waiting(): boolean {
    return this.#first !== null;
  }

  /** Lets the task that would wake first do so now; false when none waits. */
  wakeFirst(): boolean {
    let first = this.#first;
    if (first === null) return false;
    for (let task = first.after; task !== null; task = task.after)
      if (task.deadlineMonotonicUs < first.deadlineMonotonicUs) first = task;
    const { simulation, clock } = this.#host;
    first.deadlineMonotonicUs = clock.monotonicUs(simulation.nowUs);
    this.#pushWake(first, simulation.nowUs);
    return true;
  }

  /** The latest wake event of a task arrived: true when its wait ends now. */
  wakes(task: RunningTask): boolean {
    task.eventAtUs = Infinity;
    const { simulation, clock } = this.#host;
    const atUs = clock.trueTimeOf(task.deadlineMonotonicUs, simulation.nowUs);
    if (atUs <= simulation.nowUs) return true;
    this.#pushWake(task, atUs);
    return false;
  }

  wake(task: RunningTask): void {
    if (task.call === 0) {
      this.#advance(task, undefined);
    } else {
      this.#calls.take(task.call);
      this.#advance(task, TIMED_OUT);
    }
  }

  /** A reply to `call` arrived; false when nobody waits for it any more. */
  answer(call: number, message: Message): boolean {
    const task = this.#calls.take(call);
    if (task === undefined) return false;
    this.#advance(task, { ok: true, message });
    return true;
  }

  /** The node's clock changed its rate: every waiting task gets a new wake event. */
  reschedule(): void {
    const { simulation, clock } = this.#host;
    for (let task = this.#first; task !== null; task = task.after)
      this.#pushWake(task, clock.trueTimeOf(task.deadlineMonotonicUs, simulation.nowUs));
  }

  #advance(task: RunningTask, value: unknown): void {
    task.call = 0;
    const { generator, resolve } = task;
    if (generator === null) {
      this.#end(task);
      this.#host.simulation.asyncWoken = true;
      resolve?.(value);
      return;
    }
    const result = generator.next(value);
    if (result.done === true) this.#end(task);
    else this.#begin(task, result.value);
  }

  /** Its wake event may stay in the queue for long (the timeout of a call that was answered): it must not hold the answer. */
  #end(task: RunningTask): void {
    const { before, after } = task;
    if (before === null) this.#first = after;
    else before.after = after;
    if (after === null) this.#last = before;
    else after.before = before;
    task.generator = null;
    task.resolve = null;
    // An event that comes late may hold it, and must not hold the others.
    task.before = null;
    task.after = null;
  }

  #begin(task: RunningTask, step: TaskStep): void {
    const host = this.#host;
    if (step.kind === 'sleep') {
      this.#wait(task, step.delayUs);
    } else {
      task.call = host.nextCall();
      this.#calls.set(task.call, task);
      this.#wait(task, step.timeoutUs, this.#laneOf(step.timeoutUs));
      host.simulation.transport.send(host.id, step.to, step.message, task.call);
    }
  }

  /** Null: there are too many different ones. */
  #laneOf(timeoutUs: number): WakeLane | null {
    let lane = this.#lanes.get(timeoutUs);
    if (lane === undefined) {
      if (this.#lanes.size === MOST_LANES) return null;
      const { id, incarnation } = this.#host;
      this.#lanes.set(timeoutUs, (lane = new WakeLane(id, incarnation)));
    }
    return lane;
  }

  #wait(task: RunningTask, delayUs: number, lane: WakeLane | null = null): void {
    if (!(delayUs >= 0))
      throw new RangeError(
        `a task waits for ${delayUs} µs: expected 0 or more virtual microseconds`,
      );
    const { simulation, clock, nowUs } = this.#host;
    task.deadlineMonotonicUs = clock.monotonicUs(nowUs) + Math.floor(delayUs);
    task.cause = simulation.trace.lastCause;
    const atUs = clock.trueTimeOf(task.deadlineMonotonicUs, nowUs);
    // An earlier event finds on arrival that the task waits longer now, and goes back into the queue.
    if (task.eventAtUs > atUs) this.#pushWake(task, atUs, lane);
  }

  #pushWake(task: RunningTask, atUs: number, lane: WakeLane | null = null): void {
    task.generation += 1;
    task.eventAtUs = atUs;
    if (atUs === Infinity) return;
    const host = this.#host;
    if (lane !== null) {
      host.simulation.scheduleTimeout(atUs, task, lane);
      return;
    }
    host.simulation.schedule(atUs, WAKE, host.id, host.incarnation, task.id, task.generation, task);
  }
}
