import type { Message, NodeId } from '../../../sim/index.ts';
import type { LogObserver } from '../../kit/stable-log.ts';
import type { CoordinatorRecord, ParticipantRecord } from './records.ts';
import type { ResourceManager } from './resource-manager.ts';
import type { BranchWork } from './work.ts';
import type { Outcome } from './xa.ts';

/** Callbacks that the nodes invoke synchronously, so that the monitor can check the invariants. */
export interface CommitObserver {
  coordinatorLog(node: NodeId): LogObserver<CoordinatorRecord>;
  participantLog(node: NodeId): LogObserver<ParticipantRecord>;
  sending(from: NodeId, to: NodeId, message: Message): void;
  /** Called when a transaction begins, with the work of each resource manager. */
  began(gid: string, request: string, work: readonly BranchWork[]): void;
  /** Called when the coordinator accepts the results of a branch's work. */
  workAccepted?(node: NodeId, gid: string): void;
  /** Called when the coordinator has chosen an outcome, before it is durable. */
  decided(node: NodeId, gid: string, outcome: Outcome, isOnePhase?: boolean): void;
  /** Called when a resource manager is about to commit or roll back a branch. */
  resolved(node: NodeId, gid: string, outcome: Outcome, heuristic: boolean): void;
  /**
   * Called when the outcome from {@link resolved} has been applied, just before the locks are
   * released.
   */
  applied(node: NodeId, gid: string): void;
  /** Called when a coordinator alerts an operator to the heuristic outcome at `node`. */
  alerted?(node: NodeId, gid: string): void;
  /** Brackets the coordinator's handling of an inquiry or of a scan's result, and ends with null. */
  answering?(cause: 'inquiry' | 'scan' | null): void;
  /** Three-phase commit: a server has received a message, and its handler has returned. */
  handled?(node: NodeId, from: NodeId, message: Message): void;
  /** Three-phase commit: no answer of this server is waiting for an fsync. */
  idle?(node: NodeId): void;
  /** Three-phase commit: `by` has stopped waiting for the `silent` servers. */
  presumedCrashed?(by: NodeId, gid: string, silent: readonly NodeId[], timeoutUs: number): void;
  /** Called when a resource manager has rebuilt its state from its log. */
  recovered(node: NodeId, manager: ResourceManager): void;
  /** Called when a branch or read requests a row lock. `holder` is null if the row is free. */
  lockRequested(node: NodeId, row: string, owner: string, holder: string | null): void;
  locked(node: NodeId, row: string, owner: string): void;
}
