import type { NodeId } from '../../../sim/engine/env.ts';

export interface ClientRequest {
  readonly type: 'ClientRequest';
  readonly session: number;
  readonly sequence: number;
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
}

/**
 * `ok`: done, `value` is the answer; `compare`: a cas that found another value. `notLeader` and `busy`: this attempt
 * was refused and had no effect. `unknown`: it may or may not take effect. `sessionExpired`: nobody remembers whether
 * it took effect.
 */
type ClientStatus = 'ok' | 'compare' | 'notLeader' | 'busy' | 'unknown' | 'sessionExpired';

export interface ClientReply {
  readonly type: 'ClientReply';
  readonly status: ClientStatus;
  readonly value: unknown;
  readonly leader: NodeId | null;
}

/** A client's request passed on by a follower (config `requests: forward`). */
export interface ForwardRequest {
  readonly type: 'ForwardRequest';
  readonly ticket: number;
  readonly request: ClientRequest;
}

export interface ForwardReply {
  readonly type: 'ForwardReply';
  readonly ticket: number;
  readonly reply: ClientReply;
}
