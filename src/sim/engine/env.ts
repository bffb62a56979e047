import type { RandomStream } from './random.ts';

/** The index of a node in the topology, from 0. `env.nameOf()` returns its name. */
export type NodeId = number;

/**
 * A message between nodes: plain data with a `type`. It is passed by reference, so do not modify it
 * after you send it. Runs that check for this freeze it.
 */
export interface Message {
  readonly type: string;
}

/**
 * The event handlers of a node. A crash discards the object, and a restart creates a new one.
 *
 * A handler may be async. It then continues before the next event, and may await only
 * `env.sleepAsync()` and `env.callAsync()`. Run such nodes with `simulateAsync()` or `simTest()`.
 */
export interface NodeProgram {
  /** Called once when the incarnation starts, first boot or restart; recover from `env.disk` here. */
  onStart?(): unknown;
  /**
   * A message arrived. `replyTo` is 0 for a one-way message, else the request's number: answer it with
   * `env.reply(from, replyTo, answer)`, now or later.
   */
  onMessage?(from: NodeId, message: Message, replyTo: number): unknown;
  /**
   * A message found the node's line full, where it has a capacity: it is not worked on. Say so at once, or let it be lost, as
   * without this method.
   */
  onQueueFull?(from: NodeId, message: Message, replyTo: number): unknown;
  /** The named timer fired; it is no longer set. */
  onTimer?(name: string): unknown;
  /** An `env.disk.sync(token)` came to its end: `error` is null when everything written before it is durable. */
  onSynced?(token: number, error: DiskError | null): unknown;
  /**
   * The process is asked to end (SIGTERM): put things in order, then `env.exit`. Without this method it ends at once; one that
   * never does is killed when the fault's time is over.
   */
  onStop?(): unknown;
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
 * The disk of a node, which holds named files of immutable records. A write goes to the page cache,
 * so the process sees it at once and it survives a process kill. It is certain to survive a power
 * loss only after a later sync has completed.
 */
export interface Disk {
  /** Nothing was ever synced here: whoever runs the machine sets it up anew, as before its first boot. */
  readonly isNew?: boolean;
  /** The file's records as a process would read them now; an absent file is empty. Do not change the array. */
  read(file: string): readonly unknown[];
  /** Adds one record at the file's end. */
  append(file: string, record: unknown): void;
  /** Keeps the first `length` records. */
  truncate(file: string, length: number): void;
  /** Replaces the whole file by one record (write a new file, rename over the old one). */
  put(file: string, record: unknown): void;
  /** Removes the file. */
  remove(file: string): void;
  /** Makes everything written so far durable; `onSynced(token, error)` tells when. Several may be under way; they end in order. */
  sync(token: number): void;
}

/**
 * The result of `env.call()`: a reply or a timeout. After a timeout, the request may still have
 * taken effect.
 */
export type CallResult<M extends Message = Message> =
  { readonly ok: true; readonly message: M } | { readonly ok: false; readonly reason: 'timeout' };

/** What a generator task yields to the scheduler; made only by `env.sleep` and `env.call`. */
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
  readonly id: NodeId;
  readonly name: string;
  /** How many nodes the topology has, clients included; ids are 0..nodeCount-1. */
  readonly nodeCount: number;
  /** 1 for the first boot, one more after each restart. */
  readonly incarnation: number;
  readonly disk: Disk;

  nameOf(id: NodeId): string;
  /** This node's wall clock in µs; it may be wrong, drift, jump either way and freeze. */
  wallUs(): number;
  /** This node's monotonic clock in µs: never goes back; may drift or freeze. Timers follow it. */
  monotonicUs(): number;
  /** The stream `node/<name>/<purpose>`; the same object every time, also in later incarnations. */
  random(purpose: string): RandomStream;

  /** Sends one way; may be lost, delayed, duplicated, reordered. Sending to oneself goes through the loopback link. */
  send<M extends Message>(to: NodeId, message: M): void;
  /** Answers the request `replyTo` that came from `to`. */
  reply<M extends Message>(to: NodeId, replyTo: number, message: M): void;
  /** Sets (or moves) the named timer; it fires `delayUs` of the monotonic clock from now. Data, not a closure. */
  setTimer(name: string, delayUs: number): void;
  cancelTimer(name: string): void;

  /** Runs a generator task until it ends or the incarnation does. An exception in it is this node's crash. */
  spawn(task: Task<unknown>): void;
  /** In a task: `yield* env.sleep(us)`. */
  sleep(delayUs: number): Task;
  /** In a task: sends a request and waits for its reply, at most `timeoutUs`. */
  call<M extends Message = Message>(
    to: NodeId,
    message: Message,
    timeoutUs: number,
  ): Task<CallResult<M>>;

  /**
   * Runs an async function as a task; the world must be driven by `Simulation.runAsync`. It may await nothing but
   * `sleepAsync` and `callAsync`: any other promise settles in real time.
   */
  spawnAsync(task: () => Promise<unknown>): void;
  /** In an async task: `await env.sleepAsync(us)`. */
  sleepAsync(delayUs: number): Promise<void>;
  /** In an async task: as {@link call}. */
  callAsync<M extends Message = Message>(
    to: NodeId,
    message: Message,
    timeoutUs: number,
  ): Promise<CallResult<M>>;

  /**
   * Ends this process on purpose, as after a failed sync; nothing after the call runs. Unlike an exception it is no failure
   * of the code. A fault that led to it starts the node again when it ends.
   */
  exit(reason: string): never;

  /** Notes a change of state that others may wait for (`when: { mark: leader, node: n1 }`) and the story shows. Hashed. */
  mark(name: string, detail?: Readonly<Record<string, unknown>>): void;
  /** A line for the story. Not hashed, and not even built when nobody reads it. */
  log(text: () => string): void;
}
