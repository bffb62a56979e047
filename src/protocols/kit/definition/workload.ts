import type { RandomStream } from '../../../sim/index.ts';
import type { Fact } from '../../../util/index.ts';

/**
 * The operations that a scenario may ask the clients to perform.
 *
 * @example
 * workload: { operations: ['increment', 'read'] }
 */
export interface ProtocolWorkload<Config = unknown> {
  /** The operation names. If `read` is one, every client reads every key after the faults end. */
  readonly operations: readonly string[];
  /**
   * Read-only operations that bypass the protocol. They do not count as progress when the
   * workload has other operations.
   * @defaultValue `[]`
   */
  readonly readOnlyOperations?: readonly string[];
  /** The names of reads and writes in outages. Equal nouns make them one kind. @internal */
  readonly operationNouns?: { readonly reads: string; readonly writes: string };
  /** The maximum number of operations that one client can have in progress. @defaultValue 1 */
  readonly maxConcurrency?: number;
  /**
   * Whether the nodes start and record their own operations, so that a scenario has no workload.
   * @defaultValue false
   */
  readonly selfDriven?: boolean;
  /**
   * Generates the value of a random operation on `key`. `keys` are all keys of the workload.
   * @defaultValue Numbers, as the scenario's `workload:` describes them.
   */
  readonly generateValue?: (
    operation: string,
    key: string,
    keys: readonly string[],
    stream: RandomStream,
  ) => unknown;
  /**
   * Returns a write that a working system accepts, or null if none can succeed. After the final
   * reads, each client repeats such a write until it succeeds.
   * @defaultValue A `write`, if the model is a register or `kv`. Otherwise the result says that writes were not checked.
   * @example
   * createFinalWrite: ({ generate }) => generate(['write'])
   */
  createFinalWrite?(context: FinalWriteContext<Config>): OperationRequest | null;
  /** Returns why this configuration does not support the operation, or null if it does. */
  validateOperation?(config: Config, operation: string): OperationProblem | null;
  /** Returns why a scripted operation cannot use this key, or null if it can. */
  validateKey?(key: string): OperationProblem | null;
  /** Returns what is wrong with the `value:` of a scripted operation, or null if it is valid. */
  validateValue?(operation: string, key: string, value: unknown): ValueProblem | null;
}

/** The argument of {@link ProtocolWorkload.createFinalWrite}. */
export interface FinalWriteContext<Config = unknown> {
  readonly config: Config;
  /** The name of the client that writes. */
  readonly client: string;
  /** The time within which most requests get a durable response, on this run's links and disks. */
  readonly roundTripUs: number;
  /** Counts the final writes, and the retries of each, from 0. @internal */
  readonly position: { readonly turn: number; readonly retry: number };
  /** The key that the write should change. */
  readonly key: string;
  /** The latest read of each key. The key of a failed write with a value is read again. */
  readonly values: ReadonlyMap<string, unknown>;
  /**
   * Generates one of these operations on `key`, as the workload does. It prefers those that the
   * scenario uses, and returns null if the protocol supports none.
   */
  readonly generate: (operations: readonly string[]) => OperationRequest | null;
}

/** An operation for a client to perform. `f` is its name in the history and in the model. */
export interface OperationRequest {
  readonly f: string;
  readonly key: string | null;
  readonly value: unknown;
}

/** The result of an operation: `ok`, `fail` (certainly no effect) or `info` (unknown). */
export interface Outcome {
  readonly type: 'ok' | 'fail' | 'info';
  readonly value?: unknown;
  /** `compare` for a compare-and-set that did not match, otherwise a description. */
  readonly error?: string;
  /** The position in the store's total order, if known. The checker tries that order first. */
  readonly place?: number;
  /** The client lost its session, so its later operations need not follow its earlier ones. */
  readonly endsSession?: boolean;
  /** For a client with several independent sessions, the name of this operation's. @internal */
  readonly session?: string;
  /** The server that the client asked last. @internal */
  readonly server?: string;
}

/** The reason why an operation or a key is invalid, and the fix. */
export interface OperationProblem {
  readonly reason: string;
  readonly fix: string;
  /** The problem as a text that the playground can translate. @internal */
  readonly text?: Fact;
}

/** The reason why the `value:` of an operation is invalid, and the fix. */
export interface ValueProblem {
  /** The location inside the value. Empty for the whole value. */
  readonly path: readonly (string | number)[];
  /** An unexpected key at that location. */
  readonly key?: string;
  readonly reason: string;
  readonly fix: string;
  /** The problem as a text that the playground can translate. @internal */
  readonly text?: Fact;
  /** The operation ignores the value, so this is a warning and not an error. */
  readonly ignored?: true;
  /**
   * The operation takes no value. It is left out of the history, where a checker would trust it.
   */
  readonly takesNone?: true;
}

/**
 * Completes an operation that a `Recorder` started. If the outcome is unknown, call `info()`, not
 * `fail()`.
 */
export interface OpenOperation {
  ok(value?: unknown): void;
  fail(error?: string): void;
  info(error?: string): void;
}

/**
 * Records the start of a client operation in the history. Operations of one client may overlap, and
 * then have no order.
 */
export type Recorder = (f: string, key?: unknown, value?: unknown) => OpenOperation;
