import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact, phrase } from '../../../checker/index.ts';
import type { ViolationReporter } from '../../kit/violations.ts';
import type { Ghost, BranchGhost } from './ghost.ts';
import type { OutcomeDamage } from './outcome-damage.ts';
import type { Ledger } from './ledger.ts';
import type { BranchWork } from './work.ts';
import type { Outcome } from './xa.ts';

/**
 * Checks the invariants on outcomes: agreement, validity, stability, heuristic damage and one
 * commit per request.
 */
export class OutcomeInvariants {
  readonly #coordinatorOf: (gid: string) => NodeId;
  readonly #reporter: ViolationReporter;
  readonly #ledger: Ledger;
  readonly #damage: OutcomeDamage;
  readonly #byRequest = new Map<string, string>();

  constructor(
    coordinatorOf: (gid: string) => NodeId,
    reporter: ViolationReporter,
    ledger: Ledger,
    damage: OutcomeDamage,
  ) {
    this.#damage = damage;
    this.#coordinatorOf = coordinatorOf;
    this.#reporter = reporter;
    this.#ledger = ledger;
  }

  /** Checks that every participant has voted yes or read-only. */
  commitNeedsVotes(node: NodeId, ghost: Ghost): void {
    const { gid, work, voters } = ghost;
    const missing: NodeId[] = [];
    for (let i = 0; i < work.length; i += 1) {
      const part = ghost.getBranch(work[i]!.node);
      if (part.vote === null || part.vote === 'no') missing.push(part.node);
    }
    if (missing.length > 0)
      this.#reporter.violated(
        'commit-validity',
        [node, ...missing],
        aboutTransaction(
          gid,
          fact`${gid} is being committed without a yes vote from ${missing.map((id) => this.#reporter.name(id)).join(', ')}.`,
        ),
        voters.map((part) => fact`${this.#reporter.name(part.node)} voted ${phrase(part.vote!)}.`),
      );
  }

  /** Records a final decision, which no crash can undo. */
  decided(ghost: Ghost, outcome: Outcome): void {
    const { gid, decision, endedBranches, heuristicBranches } = ghost;
    if (decision === outcome) return;
    if (decision !== null) {
      this.#reporter.violated(
        'stability',
        [this.#coordinatorOf(gid)],
        aboutTransaction(
          gid,
          fact`${gid} was decided as ${phrase(decision)} and then as ${phrase(outcome)}.`,
        ),
      );
      return;
    }
    ghost.decision = outcome;
    for (let i = 0; i < endedBranches.length; i += 1)
      this.#checkAgreement(ghost, endedBranches[i]!);
    for (let i = 0; i < heuristicBranches.length; i += 1)
      this.#checkHeuristicDamage(ghost, heuristicBranches[i]!);
    if (outcome === 'abort') return;
    this.#ledger.committed(gid, ghost.work);
    this.#checkOncePerRequest(ghost);
  }

  #checkOncePerRequest({ gid, request: attempt, work }: Ghost): void {
    // Repeating a read-only transaction is harmless.
    if (work.every(isReadOnly)) return;
    // A suffix after `#` only distinguishes attempts of the same request.
    const end = attempt.indexOf('#');
    const request = end < 0 ? attempt : attempt.slice(0, end);
    const other = this.#byRequest.get(request);
    if (other !== undefined && other !== gid)
      this.#reporter.violated(
        'once-per-request',
        [this.#coordinatorOf(gid)],
        aboutTransaction(
          gid,
          fact`Request ${request} was committed twice, as ${other} and as ${gid}.`,
        ),
      );
    this.#byRequest.set(request, gid);
  }

  /** Checks a branch's outcome against the other branches and the decision. */
  ended(ghost: Ghost, part: BranchGhost, outcome: Outcome): void {
    // The branch voted read-only. If duplicate work reopened it after a restart, its end does not
    // affect the outcome.
    if (part.vote === 'readOnly') return;
    const { endedBranches } = ghost;
    for (let i = 0; i < endedBranches.length; i += 1) {
      const other = endedBranches[i]!;
      if (other.end !== outcome)
        this.#reporter.violated(
          'agreement',
          [part.node, other.node],
          aboutTransaction(
            ghost.gid,
            fact`${ghost.gid} ended with ${phrase(outcome)} at ${this.#reporter.name(part.node)} but with ${phrase(other.end!)} at ${this.#reporter.name(other.node)}.`,
          ),
        );
    }
    if (part.end === null) endedBranches.push(part);
    part.end = outcome;
    part.promised = part.vote === 'yes';
    this.#checkAgreement(ghost, part);
  }

  /** Records a heuristic outcome and checks it against the decision. */
  endedHeuristically(ghost: Ghost, part: BranchGhost, outcome: Outcome): void {
    if (part.heuristicOutcome === null) ghost.heuristicBranches.push(part);
    part.heuristicOutcome = outcome;
    this.#damage.add(ghost);
    this.#checkHeuristicDamage(ghost, part);
  }

  #checkAgreement({ gid, decision }: Ghost, { node, end }: BranchGhost): void {
    if (decision !== null && decision !== end)
      this.#reporter.violated(
        'agreement',
        [this.#coordinatorOf(gid), node],
        aboutTransaction(
          gid,
          fact`${gid} was decided as ${phrase(decision)}, but ${this.#reporter.name(node)} ended it with ${phrase(end!)}.`,
        ),
      );
  }

  #checkHeuristicDamage(ghost: Ghost, part: BranchGhost): void {
    const { gid, decision } = ghost;
    const { node, heuristicOutcome } = part;
    if (decision !== null && decision !== heuristicOutcome)
      this.#reporter.violated(
        'no-heuristic-damage',
        [node],
        aboutTransaction(
          gid,
          fact`${gid} was decided as ${phrase(decision)}, but ${this.#reporter.name(node)} had made a heuristic decision to ${phrase(heuristicOutcome!)}.`,
        ),
        [],
        this.#damage.explainOutcome(ghost, part),
      );
  }
}

function isReadOnly({ changes }: BranchWork): boolean {
  return changes.length === 0;
}
