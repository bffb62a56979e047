import type { NodeId } from '../../../sim/index.ts';
import type { OwnerChanges } from '../common/bank.ts';
import type { LogObserver } from '../../kit/stable-log.ts';
import type { TccMessage } from './messages.ts';
import type { CoordinatorRecord, ServiceRecord } from './records.ts';
import type { Effect, ReservationStore } from './reservation-store.ts';

/** Callbacks that the nodes invoke synchronously, so that the monitor can check the invariants. */
export interface TccObserver {
  coordinatorLog(node: NodeId): LogObserver<CoordinatorRecord>;
  serviceLog(node: NodeId): LogObserver<ServiceRecord>;
  sending(from: NodeId, to: NodeId, message: TccMessage): void;
  began(gid: string, request: string, work: readonly OwnerChanges[]): void;
  /** Called when a branch reserves, confirms or releases its amounts. */
  effect(node: NodeId, gid: string, effect: Effect): void;
  /** Called after a local transaction, when the fence table and the amounts are consistent. */
  stepped(node: NodeId): void;
  /** Called when a feature that leaves no message or record has taken effect. */
  used(feature: 'cleanUp' | 'alert' | 'databaseError'): void;
  /** Called with the amounts that a client has read one account at a time. */
  audited(amounts: Readonly<Record<string, number>>): void;
  /** Called when a service has rebuilt its state from its log. */
  recovered(node: NodeId, book: ReservationStore): void;
}
