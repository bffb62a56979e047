import type {
  ClientReply,
  ClientRequest,
  ForwardReply,
  ForwardRequest,
} from '../key-value/index.ts';
import type { Proposal, Value } from './value.ts';

/** Phase 1a, for all slots from `fromSlot` onward (Lamport 2001, §3). */
export interface Prepare {
  readonly type: 'Prepare';
  readonly ballot: number;
  readonly fromSlot: number;
}

/** Phase 1b: a promise to accept no ballot below `ballot`, with the proposals accepted so far. */
export interface PromiseReply {
  readonly type: 'Promise';
  readonly ballot: number;
  readonly accepted: readonly Proposal[];
}

/** Phase 2a: proposes one value for each of the slots. */
export interface Accept {
  readonly type: 'Accept';
  readonly ballot: number;
  readonly slots: readonly number[];
  readonly values: readonly Value[];
  /** All slots up to this one are chosen. */
  readonly chosenUpTo: number;
}

/** An acceptor's confirmation that it accepted a proposal (Paxos phase 2b). */
export interface Accepted {
  readonly type: 'Accepted';
  readonly ballot: number;
  readonly slots: readonly number[];
}

/**
 * Rejection from an acceptor that has promised a higher ballot. The proposer should abandon its
 * ballot (§2.2).
 */
export interface Refused {
  readonly type: 'Refused';
  readonly ballot: number;
  readonly promised: number;
}

/**
 * Leader heartbeat. `round` numbers the heartbeats, so that a reply shows when the sender was still
 * leader.
 */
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

/** Catch-up request for the chosen values from `fromSlot` onward. */
export interface Learn {
  readonly type: 'Learn';
  readonly fromSlot: number;
}

export interface Learned {
  readonly type: 'Learned';
  readonly fromSlot: number;
  readonly values: readonly Value[];
}

/** Consensus messages between servers. */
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
  | PeerMessage
  | ForwardRequest
  | ForwardReply
  | ClientRequest
  | ClientReply;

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
