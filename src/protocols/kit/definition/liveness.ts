import type { ViolationMessage } from '../violation-subject.ts';
import type { NodeId, NodeProgram } from '../../../sim/index.ts';
import type { InvariantViolation } from './checks.ts';
import type { OperationRequest, Outcome } from './workload.ts';

/**
 * The progress that the protocol must make after faults, and the time it may take.
 *
 * @example
 * liveness: {
 *   recovery: ({ leaseUs }) => [{ name: 'lease', us: leaseUs, times: 2 }],
 *   listPending: (monitor) => monitor.openTransactions(),
 * }
 */
export interface ProtocolLiveness<Config = unknown, Monitor = unknown> {
  /**
   * The delays that correct code may need after the faults end. Their sum is part of the default
   * liveness bound.
   * @defaultValue No delays.
   */
  recovery?(config: Config, context: RecoveryContext): readonly Wait[];
  /**
   * Lists unfinished work, each item as the violation that it becomes at the liveness bound. After
   * the faults end, the run continues until the list is empty.
   */
  listPending?(monitor: Monitor): readonly InvariantViolation[];
  /**
   * Lists the pending work that must finish before the final reads, because a read would help it
   * along. It is a part of `listPending`.
   * @internal
   */
  listLagging?(monitor: Monitor): readonly InvariantViolation[];
  /** Says what a client that was not served in time is waiting for. @internal */
  describeWait?(monitor: Monitor, client: NodeId): ViolationMessage | null;
  /**
   * Counts the units of work that remain, such as the log entries that replicas lack. The default
   * liveness bound starts again whenever this number falls.
   * @defaultValue The length of `listPending`.
   */
  countBacklog?(monitor: Monitor): number;
  /**
   * Whether the clients read every key once more when no work is pending. Set it if an operation
   * completes before all of its effects are visible.
   * @defaultValue false
   */
  readonly readsAfterPending?: boolean;
  /**
   * Defines the sets of servers that can serve clients on their own.
   * @defaultValue All servers are needed, and a scenario cannot request a quorum core.
   */
  readonly quorumCore?: CoreRule<Config>;
  /**
   * Puts each enabled feature to work, after the final writes of a fully healed run. The run then
   * waits under a new bound for the submitted operations and for `listPending`.
   * @internal
   */
  exerciseFeatures?(monitor: Monitor, run: HealedRun<Config>): void;
  /**
   * The tables and logs that must drain once the system is idle.
   * @defaultValue `state-bounded` is not checked.
   */
  readonly idleState?: IdleState<Config>;
}

/** A run whose faults have ended, and whose clients have nothing to do. @internal */
export interface HealedRun<Config = unknown> extends RecoveryContext {
  readonly config: Config;
  /** The program of each node by id, or null if it is down. */
  readonly programs: readonly (NodeProgram | null)[];
  readonly keyNames: readonly string[];
  /** Starts the liveness bound again, during an operation that is meant to take long. */
  restartBound(): void;
  /** Performs one operation, without retries, on the client at this index of `clients`. */
  submit(client: number, request: OperationRequest, then?: (outcome: Outcome) => void): void;
}

/** The state that an idle system may keep. */
export interface IdleState<Config = unknown> {
  /** The longest time for which a record outlives its last use, including the clean-up interval. */
  retentionUs(config: Config): number;
  /** Measures a running server or client. */
  listTables(program: NodeProgram, config: Config, context: RecoveryContext): readonly TableSize[];
}

/** The size of one table or log of a node. */
export interface TableSize {
  /** A plural noun phrase, such as `fence rows`. */
  readonly name: string;
  readonly size: number;
  /** The most entries that may remain. It must not depend on the number of past operations. */
  readonly maxSize: number;
  /** Why entries beyond `maxSize` must stay. The result names the table instead of failing. */
  readonly keptBecause?: string;
}

/** The size and the timing of the cluster that recovers. */
export interface RecoveryContext {
  readonly servers: number;
  readonly clients: readonly string[];
  /** The number of keys that each client reads. */
  readonly keys: number;
  /** The maximum message latency. */
  readonly messageUs: number;
  /** The maximum duration of a disk sync. */
  readonly syncUs: number;
  /** Whether the links still lose messages after the faults end. */
  readonly mayLose: boolean;
}

/** A delay that may occur `times` times in a row during recovery. */
export interface Wait {
  /** The `config:` key that causes it. */
  readonly name: string;
  readonly us: number;
  readonly times: number;
}

/** Defines a quorum core: a set of servers that must keep serving while faults hit the others. */
export interface CoreRule<Config = unknown> {
  /** Whether the servers in `core` can serve clients on their own. */
  suffices(config: Config, servers: readonly NodeId[], core: readonly NodeId[]): boolean;
  /** Returns why no fixed set of servers suffices under this configuration, or null. */
  excuse?(config: Config): string | null;
  /** Whether an outside server that reaches only part of the core can block it indefinitely. */
  disturbed?(config: Config): boolean;
  /** The progress that the core must make during faults. Without it, none is required. */
  readonly commits?: CommitRule<Config>;
  /** Selects the core again at the heal, when the leader and the voters are known. @internal */
  readonly isSelectedAtHeal?: boolean;
}

/** The progress that a quorum core must make while faults hit only other servers. */
export interface CommitRule<Config = unknown> {
  /** The longest allowed stall, given the maximum message latency and sync duration. */
  boundUs(config: Config, messageUs: number, syncUs: number): number;
  /** Returns why no bound holds under this configuration, or null. */
  excuse(config: Config, messageUs: number, syncUs: number): string | null;
  /** False for a running server that does not count, for example because it lost its disk. */
  takesPart(program: NodeProgram): boolean;
  /** `reached` increases with progress. `open` is true while the servers have work to do. */
  progress(programs: readonly NodeProgram[]): { readonly reached: number; readonly open: boolean };
}
