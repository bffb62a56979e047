import type { NodeId } from '../../../sim/index.ts';
import type { LogObserver } from '../../kit/stable-log.ts';
import type { Fact, NotificationMessage } from './messages.ts';
import type { ReceiverRecord, SourceRecord, TableRecord } from './records.ts';

/** The events that the nodes report to the monitor as they happen. */
export interface NotificationObserver {
  sourceLog(): LogObserver<SourceRecord>;
  /** Observes the notifier's local table or the shared database. */
  tableLog(): LogObserver<TableRecord>;
  receiverLog(receiver: NodeId): LogObserver<ReceiverRecord>;
  sending(from: NodeId, message: NotificationMessage): void;
  /**
   * The table's owner has polled for due rows and started them. `clockUs` is its monotonic clock.
   */
  polled(clockUs: number): void;
  /**
   * Reports how a node's accounts differ from their initial values, after a restart or a
   * transaction.
   */
  amounts(node: NodeId, drift: ReadonlyMap<string, number>): void;
  /**
   * A client has read all accounts at A and B in sequence. The names of B's accounts end in
   * ` at B`.
   */
  audited(amounts: Readonly<Record<string, number>>): void;
  /** A is about to report a request as failed. */
  rejected(request: string): void;
  /** A notification is recorded as delivered. */
  succeeded(fact: Fact): void;
  alarmed(fact: Fact): void;
}
