import type { RandomStream } from './random.ts';
import type { Fact } from '../../util/index.ts';

/** The index of a node in the topology, from 0. `env.nameOf()` returns its name. */
export type NodeId = number;

/**
 * A message between nodes: plain data with a `type`. It is passed by reference, so do not modify it
 * after you send it. Runs that check for this freeze it.
 */
export interface Message {
  /** The message type, which faults and triggers can match. */
  readonly type: string;
}

/**
 * The event handlers of a node. A crash discards the object, and a restart creates a new one.
 *
 * A handler may be a generator, or async. It then continues before the next event, and may await only
 * `env.sleep()`, `env.call()` and promises that a handler settles. Run such nodes with `simulateAsync()` or `simTest()`.
 */
export interface NodeProgram {
  /**
   * Called once per incarnation, on the first boot and on each restart. Recover state from
   * `env.disk` here.
   */
  onStart?(): unknown;
  /**
   * Called when a message arrives. `replyTo` is 0 for a one-way message. Otherwise it identifies a
   * request, which you can respond to now or later with `env.reply(from, replyTo, response)`.
   */
  onMessage?(from: NodeId, message: Message, replyTo: number): unknown;
  /**
   * Called instead of `onMessage` when the node has a `capacity` and its queue is full. Reply here
   * to reject the request. By default the message is dropped silently.
   */
  onQueueFull?(from: NodeId, message: Message, replyTo: number): unknown;
  /** Called when the named timer fires. Timers fire once, so set it again to repeat it. */
  onTimer?(name: string): unknown;
  /**
   * Called when `env.disk.sync(token)` completes. If `error` is null, all writes before that call
   * are durable.
   */
  onSynced?(token: number, error: DiskError | null): unknown;
  /**
   * Called on SIGTERM. Shut down gracefully and then call `env.exit()`. Without this method, the
   * process exits immediately. A process that does not exit is killed when the fault's time limit
   * expires.
   */
  onStop?(): unknown;
  /**
   * Sends what the operating system sends for a process that has ended, such as the FIN of its
   * sockets. It is not called after a power loss.
   * @internal
   */
  onSocketsClosed?(): void;
  /**
   * Returns the state for `replay --step`, or undefined to show the public fields. It may run the
   * user's code, so call it only in a run that will not continue.
   * @internal
   */
  inspectState?(): unknown;
}

/** Creates the program of a node each time that the node starts. */
export type NodeFactory = (env: NodeEnv) => NodeProgram;

/**
 * The reason that a sync failed. After `io-error`, the writes that it covered are lost, and a retry
 * does not restore them.
 */
export type DiskError = 'io-error';

/** The last record of a file after a torn write. In a real log, it would be a checksum mismatch. */
export const TORN_RECORD: unique symbol = Symbol('torn record');

/**
 * An unreadable record that cannot be a torn write, because it was written atomically or a later
 * write proves that it had been synced. Only the fault `disk-damage` produces one.
 */
export const DAMAGED_RECORD: unique symbol = Symbol('damaged record');

/**
 * The disk of a node, which holds named files of immutable records. A write goes to the page cache,
 * so the process sees it at once and it survives a process kill. It is certain to survive a power
 * loss only after a later sync has completed.
 */
export interface Disk {
  /**
   * True if nothing has ever been synced to this disk, so the node must initialize it as on its
   * first boot.
   */
  readonly isNew?: boolean;
  /**
   * Returns the records of a file, including unsynced ones. A missing file is empty. Do not modify
   * the array.
   */
  read(file: string): readonly unknown[];
  /** Appends one record to a file, creating the file if necessary. */
  append(file: string, record: unknown): void;
  /** Truncates a file to its first `length` records. */
  truncate(file: string, length: number): void;
  /** Atomically replaces a file with a single record, like writing a new file and renaming it. */
  put(file: string, record: unknown): void;
  /** Deletes a file. */
  remove(file: string): void;
  /**
   * Starts an fsync of all writes so far, and calls `onSynced(token, error)` when it completes.
   * Concurrent syncs complete in the order in which they were started.
   */
  sync(token: number): void;
  /** Leaves the writes to this file out of every sync, until `releaseDeferred`. @internal */
  deferSync?(file: string): void;
  /** Lets the next sync cover the deferred writes so far. @internal */
  releaseDeferred?(): void;
}

/**
 * The result of `env.call()`: a reply or a timeout. After a timeout, the request may still have
 * taken effect.
 */
export type CallResult<M extends Message = Message> =
  | { readonly ok: true; readonly message: M }
  | { readonly ok: false; readonly reason: 'timeout' };

/**
 * A value that a generator task yields to the scheduler. Only `env.sleep()` and `env.call()` create
 * one.
 */
export type TaskStep =
  | { readonly kind: 'sleep'; readonly delayUs: number }
  | {
      readonly kind: 'call';
      readonly to: NodeId;
      readonly message: Message;
      readonly timeoutUs: number;
    };

/**
 * A generator that can wait in simulated time.
 *
 * @example
 * function* ping(env: NodeEnv): Task<number> {
 *   yield* env.sleep(5_000);
 *   return 1;
 * }
 */
export type Task<T = void> = Generator<TaskStep, T, unknown>;

/**
 * Gives a node access to time, randomness, the network and its disk. Each incarnation (one life of
 * a node, from start to crash) has its own. After the crash, its methods have no effect.
 */
export interface NodeEnv {
  /** The id of this node. */
  readonly id: NodeId;
  /** The name of this node, such as `n1`. */
  readonly name: string;
  /**
   * The number of nodes in the topology, including clients. Node ids range from 0 to
   * `nodeCount - 1`.
   */
  readonly nodeCount: number;
  /** The boot count: 1 on the first boot, and one more after each restart. */
  readonly incarnation: number;
  /** The disk of this node. Its contents outlive crashes. */
  readonly disk: Disk;

  /** Returns the name of the node with this id. */
  nameOf(id: NodeId): string;
  /**
   * Returns the node's wall clock in microseconds. Faults can make it drift, freeze, or jump in
   * either direction.
   */
  wallUs(): number;
  /**
   * Returns the node's monotonic clock in microseconds. It never goes backward, but can drift or
   * freeze. Timers use this clock.
   */
  monotonicUs(): number;
  /**
   * Returns the seeded random stream `node/<name>/<purpose>`. The same purpose always gives the
   * same stream, even after a restart.
   */
  random(purpose: string): RandomStream;

  /**
   * Sends a one-way message, which may be dropped, delayed, duplicated or reordered. A message to
   * the node itself uses a loopback link.
   */
  send<M extends Message>(to: NodeId, message: M): void;
  /**
   * Sends the response to a request. Pass the `from` and `replyTo` values that `onMessage`
   * received.
   */
  reply<M extends Message>(to: NodeId, replyTo: number, message: M): void;
  /**
   * Sets or resets the named timer. `onTimer(name)` is called after `delayUs` on the monotonic
   * clock.
   */
  setTimer(name: string, delayUs: number): void;
  /** Cancels the named timer. Does nothing if it is not set. */
  cancelTimer(name: string): void;

  /**
   * Runs a generator task until it returns or the node crashes. An uncaught exception in it crashes
   * the node.
   */
  spawn(task: Task<unknown>): void;
  /** Waits for `delayUs`. Put `await` before it, or `yield*` in a generator task. */
  sleep(delayUs: number): Task;
  /**
   * Sends a request, and waits up to `timeoutUs` for the response. Put `await` before it, or `yield*`
   * in a generator task. TypeScript knows the result of `await` only for {@link callAsync}, because
   * programs may implement this method as a generator.
   */
  call<M extends Message = Message>(
    to: NodeId,
    message: Message,
    timeoutUs: number,
  ): Task<CallResult<M>>;

  /**
   * Runs an async function as a task. This requires `simulateAsync()` or `Simulation.runAsync()`.
   * The task may await only `sleep()` and `call()`, because any other promise would
   * settle in real time.
   */
  spawnAsync(task: () => Promise<unknown>): void;
  /** Like {@link sleep}, as a promise that starts at once. */
  sleepAsync(delayUs: number): Promise<void>;
  /** Like {@link call}, as a promise that starts at once. */
  callAsync<M extends Message = Message>(
    to: NodeId,
    message: Message,
    timeoutUs: number,
  ): Promise<CallResult<M>>;

  /**
   * Exits the process deliberately, for example after a failed sync. Unlike an exception, this does
   * not count as a bug. If a fault caused the exit, the node is restarted when that fault ends.
   */
  exit(reason: string): never;

  /**
   * Records a named event, which appears in the timeline and can trigger faults
   * (`when: { mark: leader, node: n1 }`). Marks are part of the trace hash. If a scenario
   * requires the mark, `run` prints its fields, or only `NODE text` or `NODE: summary` if it has a
   * string field of that name.
   */
  mark(name: string, detail?: Readonly<Record<string, unknown>>): void;
  /**
   * Adds a log line to the timeline. It is not part of the trace hash, and `text` is only called
   * when a full trace is recorded.
   */
  log(text: () => string): void;
  /** Says what the node does, for the steps of a failure. It does not affect the run. @internal */
  tell?(text: () => Fact): void;
}
