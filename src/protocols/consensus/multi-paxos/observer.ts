import type { NodeId } from '../../../sim/engine/env.ts';
import type { ApplyResult, ClientRequest } from '../key-value/index.ts';
import type { LogObserver } from '../../kit/stable-log.ts';
import type { PaxosRecord } from './acceptor.ts';
import type { PaxosMessage } from './messages.ts';
import type { Value } from './value.ts';

/** What an observer may look at in a server. */
export interface PaxosView {
  readonly id: NodeId;
  readonly role: string;
  /** The ballot of its own that it began last. */
  readonly ballot: number;
  /** The ballot that it leads or stands for, else the one that it has promised. */
  readonly currentBallot: number;
  /** Every slot up to here is decided, known and executed. */
  readonly chosenUpTo: number;
  /** Its disk was lost: it takes no part. */
  readonly inert: boolean;
  /** On a leader: slots that were begun and cannot be executed yet. */
  readonly openSlots: number;
}

/** Told by the servers what happens, at the moment it happens; the invariants are judged from this. */
export interface PaxosObserver {
  logOf(node: NodeId): LogObserver<PaxosRecord>;
  /** The server has read its disk: it begins with an empty state machine. */
  started(node: PaxosView): void;
  sending(node: PaxosView, to: NodeId, message: PaxosMessage): void;
  /** A leader gives a slot a value, in its ballot. */
  proposed(node: PaxosView, slot: number, value: Value): void;
  /** The value was made of this client's request. */
  requested(slot: number, value: Value, request: ClientRequest): void;
  /** The server takes the value for decided. */
  learned(node: PaxosView, slot: number, value: Value): void;
  executed(
    node: PaxosView,
    slot: number,
    value: Value,
    result: ApplyResult,
    stateHash: number,
  ): void;
  /** The highest slot that any client was answered from so far: what a read received now must reflect. */
  acknowledgedSlot(): number;
  /** A client is being answered from the state at `slot`; `value` is its own command, null for a read. */
  acknowledged(node: PaxosView, slot: number, value: Value | null): void;
  /** A read is being answered from the state at `slot`; it arrived when `floor` was acknowledged. */
  readServed(node: PaxosView, key: string, slot: number, floor: number): void;
}
