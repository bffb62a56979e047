import type { NodeId } from '../../../sim/engine/env.ts';
import type { Vote } from './messages.ts';
import type { BranchWork } from './work.ts';
import type { Outcome } from './xa.ts';

/** Ghost state of one resource manager in one transaction. */
export class Part {
  readonly node: NodeId;
  /** The resource manager's first vote. */
  vote: Vote['vote'] | null = null;
  /** Records which decisions were sent to the resource manager. */
  toldCommit = false;
  toldAbort = false;
  /** Outcome of the branch. `promised` is true if it had voted yes before it ended. */
  end: Outcome | null = null;
  promised = false;
  /**
   * Heuristic outcome of the branch, if any. `reported` is true once the coordinator was informed.
   */
  alone: Outcome | null = null;
  reported = false;

  constructor(node: NodeId) {
    this.node = node;
  }
}

/** Ghost state of a transaction, which the monitor keeps even after the nodes forget it. */
export class Ghost {
  readonly gid: string;
  readonly request: string;
  readonly work: readonly BranchWork[];
  decision: Outcome | null = null;
  /** True if the coordinator crashed before it decided. */
  orphaned = false;
  /**
   * Branches that have voted, ended, and ended heuristically. Each list is in event order, which
   * violation messages follow.
   */
  readonly voters: Part[] = [];
  readonly enders: Part[] = [];
  readonly loners: Part[] = [];
  readonly #parts: Part[] = [];

  constructor(gid: string, request: string, work: readonly BranchWork[]) {
    this.gid = gid;
    this.request = request;
    this.work = work;
    for (let at = 0; at < work.length; at += 1) this.#parts.push(new Part(work[at]!.node));
  }

  /** Returns a node's branch, creating one if the node was given no work. */
  partOf(node: NodeId): Part {
    const parts = this.#parts;
    for (let at = 0; at < parts.length; at += 1) if (parts[at]!.node === node) return parts[at]!;
    const stranger = new Part(node);
    parts.push(stranger);
    return stranger;
  }

  setVote(part: Part, vote: Vote['vote']): void {
    if (part.vote === null) this.voters.push(part);
    part.vote = vote;
  }

  hasVote(vote: Vote['vote']): boolean {
    const { voters } = this;
    for (let at = 0; at < voters.length; at += 1) if (voters[at]!.vote === vote) return true;
    return false;
  }
}
