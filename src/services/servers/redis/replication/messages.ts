import type { Effect } from '../../../../redis/index.ts';
import type { BacklogEntry } from './backlog.ts';
import type { Write } from './write-ledger.ts';

/**
 * Hides data from the trace, which would otherwise hash a whole list or stream for every change of
 * it. The offsets in the message identify the data.
 */
export class Payload<Contents> {
  readonly #contents: Contents;

  constructor(contents: Contents) {
    this.#contents = contents;
  }

  open(): Contents {
    return this.#contents;
  }
}

/** A replica asks to continue from its offset. `link` identifies the connection. */
export interface Psync {
  readonly type: 'redis-psync';
  readonly link: string;
  readonly replicationId: string;
  readonly offset: number;
}

/** The part of the stream that the replica has not acknowledged, so any order of arrival works. */
export interface Stream {
  readonly type: 'redis-stream';
  readonly link: string;
  readonly replicationId: string;
  readonly offset: number;
  readonly wantsAck: boolean;
  readonly entries: Payload<readonly BacklogEntry[]>;
}

export interface FullSync {
  readonly type: 'redis-full-sync';
  readonly link: string;
  readonly replicationId: string;
  readonly offset: number;
  readonly snapshot: Payload<{ readonly effects: readonly Effect[]; readonly head: Write | null }>;
}

export interface Ack {
  readonly type: 'redis-ack';
  readonly link: string;
  readonly offset: number;
}

/** The FIN or RST of a replication connection. */
interface Close {
  readonly type: 'redis-close';
  readonly link: string;
}

export type ReplicationMessage = Psync | Stream | FullSync | Ack | Close;
