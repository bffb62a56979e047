import type { NodeId } from '../../../sim/engine/env.ts';
import type { Vote } from './messages.ts';
import type { BranchWork } from './work.ts';
import type { Outcome } from './xa.ts';

/** What a monitor remembers of one manager in one transaction. */
export class Part {
  readonly node: NodeId;
  /** Its first vote. */
  vote: Vote['vote'] | null = null;
  /** Which outcomes it was told of. */
  toldCommit = false;
  toldAbort = false;
  /** How it ended its branch, and whether it had voted yes by then. */
  end: Outcome | null = null;
  promised = false;
  /** How it ended its branch without being told, and whether it has said so. */
  alone: Outcome | null = null;
  reported = false;

  constructor(node: NodeId) {
    this.node = node;
  }
}

/** What a monitor remembers of a transaction, whatever the nodes forget. */
export class Ghost {
  readonly gid: string;
  readonly request: string;
  readonly work: readonly BranchWork[];
  decision: Outcome | null = null;
  /** Its coordinator has crashed before it decided. */
  orphaned = false;
  /** Who has voted, has ended, has ended alone: each in the order in which they did, which is the order of a violation's words. */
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

  /** Also of a node that was given no work. */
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
