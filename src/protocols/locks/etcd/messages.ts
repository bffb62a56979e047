import type { Change, Outcome } from './store.ts';

/** A write or a linearizable read. This model sends both through the log. */
interface Propose {
  readonly type: 'Propose';
  readonly change: Change;
}

/** Renews a lease for its full TTL. Only the leader handles it, and it is not logged. */
interface KeepAlive {
  readonly type: 'KeepAlive';
  readonly lease: number;
}

/** Gets a response once the key does not exist, which may be never. */
interface WatchDelete {
  readonly type: 'WatchDelete';
  readonly key: string;
}

export interface EtcdReply {
  readonly type: 'EtcdReply';
  /** `refused` means that this server cannot serve now and the client should try another. */
  readonly status: Outcome['status'] | 'refused';
  readonly outcome: Outcome | null;
}

/** Forwards a client's change from a follower to the leader. */
export interface ForwardProposal {
  readonly type: 'ForwardProposal';
  readonly ticket: string;
  readonly change: Change;
}

export type EtcdMessage = Propose | KeepAlive | WatchDelete | ForwardProposal;

export const etcdMessageTypes: readonly string[] = [
  'Propose',
  'KeepAlive',
  'WatchDelete',
  'EtcdReply',
  'ForwardProposal',
];
