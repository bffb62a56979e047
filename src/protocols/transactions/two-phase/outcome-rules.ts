import type { NodeId } from '../../../sim/engine/env.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import type { Judge } from '../../kit/judge.ts';
import type { Ghost, Part } from './ghost.ts';
import type { Ledger } from './ledger.ts';
import type { BranchWork } from './work.ts';
import type { Outcome } from './xa.ts';

/**
 * Checks the invariants on outcomes: agreement, validity, stability, heuristic damage and one
 * commit per request.
 */
export class OutcomeRules {
  readonly #coordinatorOf: (gid: string) => NodeId;
  readonly #judge: Judge;
  readonly #ledger: Ledger;
  readonly #byRequest = new Map<string, string>();

  constructor(coordinatorOf: (gid: string) => NodeId, judge: Judge, ledger: Ledger) {
    this.#coordinatorOf = coordinatorOf;
    this.#judge = judge;
    this.#ledger = ledger;
  }

  /** Checks that every participant has voted yes or read-only. */
  commitNeedsVotes(node: NodeId, ghost: Ghost): void {
    const { gid, work, voters } = ghost;
    const missing: NodeId[] = [];
    for (let at = 0; at < work.length; at += 1) {
      const part = ghost.partOf(work[at]!.node);
      if (part.vote === null || part.vote === 'no') missing.push(part.node);
    }
    if (missing.length > 0)
      this.#judge.violated(
        'commit-validity',
        [node, ...missing],
        fact`${gid} is being committed without a yes vote from ${missing.map((id) => this.#judge.name(id)).join(', ')}.`,
        voters.map((part) => `${this.#judge.name(part.node)} voted ${part.vote!}.`),
      );
  }

  /** Records a final decision, which no crash can undo. */
  decided(ghost: Ghost, outcome: Outcome): void {
    const { gid, decision, enders, loners } = ghost;
    if (decision === outcome) return;
    if (decision !== null) {
      this.#judge.violated(
        'stability',
        [this.#coordinatorOf(gid)],
        fact`${gid} was decided as ${decision} and then as ${outcome}.`,
      );
      return;
    }
    ghost.decision = outcome;
    for (let at = 0; at < enders.length; at += 1) this.#compare(ghost, enders[at]!);
    for (let at = 0; at < loners.length; at += 1) this.#damage(ghost, loners[at]!);
    if (outcome === 'abort') return;
    this.#ledger.committed(gid, ghost.work);
    this.#once(ghost);
  }

  #once({ gid, request: attempt, work }: Ghost): void {
    // Repeating a read-only transaction is harmless.
    if (work.every(onlyReads)) return;
    // A suffix after `#` only distinguishes attempts of the same request.
    const end = attempt.indexOf('#');
    const request = end < 0 ? attempt : attempt.slice(0, end);
    const other = this.#byRequest.get(request);
    if (other !== undefined && other !== gid)
      this.#judge.violated(
        'once-per-request',
        [this.#coordinatorOf(gid)],
        fact`Request ${request} was committed twice, as ${other} and as ${gid}.`,
      );
    this.#byRequest.set(request, gid);
  }

  /** Checks a branch's outcome against the other branches and the decision. */
  ended(ghost: Ghost, part: Part, outcome: Outcome): void {
    // The branch voted read-only. If duplicate work reopened it after a restart, its end does not
    // affect the outcome.
    if (part.vote === 'readOnly') return;
    const { enders } = ghost;
    for (let at = 0; at < enders.length; at += 1) {
      const other = enders[at]!;
      if (other.end !== outcome)
        this.#judge.violated(
          'agreement',
          [part.node, other.node],
          fact`${ghost.gid} ended with ${outcome} at ${this.#judge.name(part.node)} but with ${other.end} at ${this.#judge.name(other.node)}.`,
        );
    }
    if (part.end === null) enders.push(part);
    part.end = outcome;
    part.promised = part.vote === 'yes';
    this.#compare(ghost, part);
  }

  /** Records a heuristic outcome and checks it against the decision. */
  endedAlone(ghost: Ghost, part: Part, outcome: Outcome): void {
    if (part.alone === null) ghost.loners.push(part);
    part.alone = outcome;
    this.#damage(ghost, part);
  }

  #compare({ gid, decision }: Ghost, { node, end }: Part): void {
    if (decision !== null && decision !== end)
      this.#judge.violated(
        'agreement',
        [this.#coordinatorOf(gid), node],
        fact`${gid} was decided as ${decision}, but ${this.#judge.name(node)} ended it with ${end}.`,
      );
  }

  #damage({ gid, decision }: Ghost, { node, alone }: Part): void {
    if (decision !== null && decision !== alone)
      this.#judge.violated(
        'no-heuristic-damage',
        [node],
        fact`${gid} was decided as ${decision}, but ${this.#judge.name(node)} had made a heuristic decision to ${alone}.`,
      );
  }
}

function onlyReads({ changes }: BranchWork): boolean {
  return changes.length === 0;
}
