import type { NodeId } from '../../../sim/index.ts';
import type { Change } from '../common/bank.ts';
import type { Watermark } from '../common/watermarks.ts';
import type { Vote } from './messages.ts';
import type { Outcome } from './xa.ts';

/** A record in a coordinator's log. */
export type CoordinatorRecord =
  /**
   * Lists the participants before Prepare is sent. Presumed commit and three-phase commit need it.
   */
  | { readonly kind: 'collecting'; readonly gid: string; readonly participants: readonly NodeId[] }
  | {
      readonly kind: 'commit' | 'abort';
      readonly gid: string;
      /** Participants that need the decision. */
      readonly participants: readonly NodeId[];
      readonly request: string;
      /** The client's watermark, so that a replay does not bring back its earlier requests. */
      readonly finished?: Watermark | undefined;
    }
  /** All other participants have voted, so the last resource now decides. */
  | {
      readonly kind: 'lastResource';
      readonly gid: string;
      /** The final element is the last resource. */
      readonly participants: readonly NodeId[];
      readonly request: string;
    }
  /** Every participant has acknowledged the decision. */
  | { readonly kind: 'end'; readonly gid: string }
  | AcceptorRecord;

/**
 * An acceptor's promise, or its acceptance of a transaction's votes. Only Paxos Commit writes
 * these.
 */
export type AcceptorRecord =
  | { readonly kind: 'promised'; readonly gid: string; readonly ballot: number }
  | {
      readonly kind: 'accepted';
      readonly gid: string;
      readonly ballot: number;
      readonly participants: readonly NodeId[];
      readonly votes: readonly (readonly [NodeId, Vote['vote']])[];
    };

/**
 * Returns the key of an acceptor's record, such as `g:3`. Ballot 0, the common case, uses the plain
 * id to avoid building a string.
 */
export function ballotKey(gid: string, ballot: number): string {
  return ballot === 0 ? gid : `${gid}:${ballot}`;
}

/** A record in a resource manager's log. */
export type ParticipantRecord =
  | {
      /** `onePhase` prepares and commits in one record. */
      readonly kind: 'prepared' | 'onePhase';
      readonly gid: string;
      readonly request: string;
      readonly changes: readonly Change[];
      /** The locked rows, which a prepared branch reacquires after a restart. */
      readonly rows: readonly string[];
      readonly peers: readonly NodeId[];
      /** The client's watermark, so that a replay does not bring back its earlier requests. */
      readonly finished?: Watermark | undefined;
    }
  /** `precommit` is written only by three-phase commit, once all have voted yes. */
  | { readonly kind: 'commit' | 'abort' | 'forget' | 'precommit'; readonly gid: string }
  | { readonly kind: 'heuristic'; readonly gid: string; readonly outcome: Outcome };
