import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { Message, NodeId } from '../../../sim/index.ts';
import { fact, phrase } from '../../../checker/index.ts';
import { CommitMonitor, type Ghost, type Outcome } from '../two-phase/index.ts';
import type { ThreePhaseMessage } from './messages.ts';

/**
 * Checks the two-phase commit invariants, except that participants may decide. The first outcome
 * counts as the decision, and any different one violates agreement.
 */
export class ThreePhaseMonitor extends CommitMonitor {
  /** For each running server, the transactions that it was asked about since it started. */
  readonly #asked = new Map<NodeId, Set<string>>();
  /** For each transaction, the first timeout that took a running server for a crashed one. */
  readonly #falseSuspicions = new Map<string, string>();
  /** The transaction whose outcome is being checked. */
  #ending = '';
  /** The cause of the first excused disagreement, after which the balances are wrong. */
  #splitCause: string | null = null;

  started(node: NodeId): void {
    this.#asked.set(node, new Set());
  }

  override crashed(node: NodeId): void {
    super.crashed(node);
    this.#asked.delete(node);
  }

  presumedCrashed(by: NodeId, gid: string, silent: readonly NodeId[], timeoutUs: number): void {
    const running = silent.find((node) => this.#asked.get(node)?.has(gid));
    if (running === undefined || this.#falseSuspicions.has(gid)) return;
    this.#falseSuspicions.set(
      gid,
      `${this.reporter.name(running)} was running but did not answer ${this.reporter.name(by)} about ${gid} within ${timeoutUs / 1_000} ms, and three-phase commit treats a timeout as a crash (Skeen 1981)`,
    );
  }

  /** A false suspicion excuses the disagreement on its own transaction, and the wrong balances. */
  findExemption(property: string): string | null {
    if (['conservation', 'isolation', 'linearizable'].includes(property)) return this.#splitCause;
    if (property !== 'agreement') return null;
    const cause = this.#falseSuspicions.get(this.#ending) ?? null;
    this.#splitCause ??= cause;
    return cause;
  }

  override resolved(node: NodeId, gid: string, outcome: Outcome, heuristic: boolean): void {
    this.#ending = gid;
    super.resolved(node, gid, outcome, heuristic);
  }

  protected override endedWithoutDecision(
    { gid, decision }: Ghost,
    _node: NodeId,
    outcome: Outcome,
  ): void {
    if (decision === null) this.decision(gid, outcome);
  }

  protected override decision(gid: string, outcome: Outcome): void {
    this.#ending = gid;
    const decision = this.ghosts.get(gid)?.decision ?? null;
    if (decision === null || decision === outcome) super.decision(gid, outcome);
    else
      this.reporter.violated(
        'agreement',
        [],
        aboutTransaction(
          gid,
          fact`The termination protocol ended ${gid} with ${phrase(decision)}, but it was later decided as ${phrase(outcome)}.`,
        ),
      );
  }

  override sending(from: NodeId, to: NodeId, message: Message): void {
    super.sending(from, to, message);
    const typed = message as ThreePhaseMessage;
    const { type } = typed;
    if (type === 'PreCommit' || type === 'StateQuery') this.#asked.get(to)?.add(typed.gid);
    if (type === 'PreCommitAck')
      this.messageInvariants.mustBeDurable(from, type, typed.gid, ['precommit']);
    else if (type === 'PreCommit') this.#checkPreCommit(from, typed.gid);
  }

  /** A pre-committed participant may commit on its own, so all must have voted yes. */
  #checkPreCommit(from: NodeId, gid: string): void {
    const ghost = this.ghosts.get(gid);
    if (ghost !== undefined) this.outcomes.commitNeedsVotes(from, ghost);
  }
}
