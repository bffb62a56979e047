import type { NodeId } from '../../../sim/index.ts';
import { removeItem } from '../../../util/index.ts';
import type { Sums } from '../common/bank.ts';
import type { Vote } from './messages.ts';
import type { BranchWork } from './work.ts';
import type { Outcome } from './xa.ts';

/** Ghost state of one resource manager in one transaction. */
export class BranchGhost {
  readonly node: NodeId;
  /** The resource manager's first vote. */
  vote: Vote['vote'] | null = null;
  /** Records which decisions were sent to the resource manager. */
  sentCommit = false;
  sentAbort = false;
  /** Outcome of the branch. `promised` is true if it had voted yes before it ended. */
  end: Outcome | null = null;
  promised = false;
  /**
   * Heuristic outcome of the branch, if any. `reported` is true once the coordinator was informed,
   * and has raised an alert if the outcome differs from the decision.
   */
  heuristicOutcome: Outcome | null = null;
  reported = false;
  workAccepted = false;
  /** True if the branch acquired a lock after the coordinator had accepted its work. */
  lockedLate = false;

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
  /** The heuristic damage to the totals when the transaction held all of its locks. */
  visibleDamage: Sums | null = null;
  /**
   * Branches that have voted, ended, and ended heuristically. Each list is in event order, which
   * violation messages follow.
   */
  readonly voters: BranchGhost[] = [];
  readonly endedBranches: BranchGhost[] = [];
  readonly heuristicBranches: BranchGhost[] = [];
  readonly #branches: BranchGhost[] = [];

  constructor(gid: string, request: string, work: readonly BranchWork[]) {
    this.gid = gid;
    this.request = request;
    this.work = work;
    for (let i = 0; i < work.length; i += 1) this.#branches.push(new BranchGhost(work[i]!.node));
  }

  /** Returns a node's branch, creating one if the node was given no work. */
  getBranch(node: NodeId): BranchGhost {
    const parts = this.#branches;
    for (let i = 0; i < parts.length; i += 1) if (parts[i]!.node === node) return parts[i]!;
    const created = new BranchGhost(node);
    parts.push(created);
    return created;
  }

  /**
   * Work that was rolled back before anyone relied on it is forgotten in a restart, and may then run
   * again. Only that second branch is a part of the transaction.
   */
  reopen(node: NodeId): void {
    const part = this.getBranch(node);
    if (this.decision !== null || part.end !== 'abort' || part.vote !== null || part.workAccepted)
      return;
    part.end = null;
    removeItem(this.endedBranches, part);
  }

  setVote(part: BranchGhost, vote: Vote['vote']): void {
    if (part.vote === null) this.voters.push(part);
    part.vote = vote;
  }

  hasVote(vote: Vote['vote']): boolean {
    const { voters } = this;
    for (let i = 0; i < voters.length; i += 1) if (voters[i]!.vote === vote) return true;
    return false;
  }
}
