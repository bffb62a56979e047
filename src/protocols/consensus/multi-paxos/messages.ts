import type {
  ClientReply,
  ClientRequest,
  ForwardReply,
  ForwardRequest,
} from '../key-value/index.ts';
import type { Proposal, Value } from './value.ts';

/** Phase 1a, for every slot from `fromSlot` on at once (Lamport 2001, §3). */
export interface Prepare {
  readonly type: 'Prepare';
  readonly ballot: number;
  readonly fromSlot: number;
}

/** Phase 1b: nothing below `ballot` will be accepted any more, and this is what was accepted before. */
export interface PromiseReply {
  readonly type: 'Promise';
  readonly ballot: number;
  readonly accepted: readonly Proposal[];
}

/** Phase 2a: a value for each of these slots. */
export interface Accept {
  readonly type: 'Accept';
  readonly ballot: number;
  readonly slots: readonly number[];
  readonly values: readonly Value[];
  /** Every slot up to here is decided. */
  readonly chosenUpTo: number;
}

/** Phase 2b. */
export interface Accepted {
  readonly type: 'Accepted';
  readonly ballot: number;
  readonly slots: readonly number[];
}

/** An acceptor has promised a higher ballot than the one it was asked for: its proposer should give up (§2.2). */
export interface Refused {
  readonly type: 'Refused';
  readonly ballot: number;
  readonly promised: number;
}

/** The leader is there; `round` counts these messages, so that an answer tells when it still led. */
export interface Heartbeat {
  readonly type: 'Heartbeat';
  readonly ballot: number;
  readonly round: number;
  readonly chosenUpTo: number;
}

export interface HeartbeatReply {
  readonly type: 'HeartbeatReply';
  readonly ballot: number;
  readonly round: number;
}

/** A server lacks decided slots, the first of them `fromSlot`. */
export interface Learn {
  readonly type: 'Learn';
  readonly fromSlot: number;
}

export interface Learned {
  readonly type: 'Learned';
  readonly fromSlot: number;
  readonly values: readonly Value[];
}

/** What servers say to each other to agree. */
export type PeerMessage =
  | Prepare
  | PromiseReply
  | Accept
  | Accepted
  | Refused
  | Heartbeat
  | HeartbeatReply
  | Learn
  | Learned;

export type PaxosMessage =
  PeerMessage | ForwardRequest | ForwardReply | ClientRequest | ClientReply;

export const messageTypes: readonly PaxosMessage['type'][] = [
  'Prepare',
  'Promise',
  'Accept',
  'Accepted',
  'Refused',
  'Heartbeat',
  'HeartbeatReply',
  'Learn',
  'Learned',
  'ForwardRequest',
  'ForwardReply',
  'ClientRequest',
  'ClientReply',
];
