import type { NodeId } from '../../../sim/engine/env.ts';
import type { Vote } from './messages.ts';
import type { BranchWork } from './work.ts';
import type { Outcome } from './xa.ts';

/** A client's call that waits for its answer. */
export interface Asker {
  readonly from: NodeId;
  readonly replyTo: number;
}

/** `preCommitting`, `recovering`: of three-phase commit only. */
type TransactionState =
  | 'working'
  | 'collecting'
  | 'voting'
  | 'onePhase'
  | 'preCommitting'
  | 'recovering'
  | 'deciding'
  | Outcome;

/** A transaction the coordinator has not finished with. */
export class Transaction {
  readonly gid: string;
  readonly request: string;
  askers: Asker[] = [];
  readonly participants: readonly NodeId[];
  /** For those who look at the coordinator, as exports do; after a crash nothing is left of it. */
  readonly work = new Map<NodeId, BranchWork>();
  state: TransactionState = 'working';
  /** Who has done the work, and then who has voted what. */
  readonly worked: NodeId[] = [];
  readonly votes = new Map<NodeId, Vote['vote']>();
  /** Who must acknowledge the decision. */
  unacked: NodeId[] = [];
  /** Votes were asked for. */
  asked = false;
  /** The decision is in the log. */
  logged = false;
  readonly amounts: Record<string, number> = {};
  retryUs: number;
  readonly #retryTimer: string;

  constructor(gid: string, request: string, participants: readonly NodeId[], retryUs: number) {
    this.gid = gid;
    this.request = request;
    this.participants = participants;
    this.retryUs = retryUs;
    this.#retryTimer = `retry:${gid}`;
  }

  get retryTimer(): string {
    return this.#retryTimer;
  }

  /** How many have voted so. */
  countOf(vote: Vote['vote']): number {
    const { participants, votes } = this;
    let count = 0;
    for (let at = 0; at < participants.length; at += 1)
      if (votes.get(participants[at]!) === vote) count += 1;
    return count;
  }
}

export function isDecided({ state }: Transaction): boolean {
  return state === 'commit' || state === 'abort';
}

export function outcomeOf({ state }: Transaction): Outcome {
  return state === 'commit' ? 'commit' : 'abort';
}
