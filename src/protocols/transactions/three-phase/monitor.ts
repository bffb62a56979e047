import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { Exemption } from '../../kit/exemption.ts';
import type { Message, NodeId } from '../../../sim/index.ts';
import { fact, phrase } from '../../../checker/index.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import {
  CommitMonitor,
  type CommitConfig,
  type Ghost,
  type Outcome,
  type ParticipantRecord,
} from '../two-phase/index.ts';
import type { ThreePhaseMessage } from './messages.ts';
import { Suspicions } from './suspicions.ts';

/**
 * Checks the two-phase commit invariants, except that participants may decide. The first outcome
 * counts as the decision, and any different one violates agreement.
 */
export class ThreePhaseMonitor extends CommitMonitor {
  readonly suspicions: Suspicions;
  /** The transaction whose outcome is being checked. */
  #ending = '';
  readonly #decidedUs = new Map<string, number>();
  readonly #nowUs: () => number;

  constructor(context: MonitorContext<CommitConfig>) {
    super(context);
    this.suspicions = new Suspicions(context);
    this.#nowUs = context.nowUs;
  }

  override crashed(node: NodeId): void {
    super.crashed(node);
    this.suspicions.crashed(node);
  }

  handled(node: NodeId, from: NodeId, message: Message): void {
    this.suspicions.handled(node, from, message);
  }

  idle(node: NodeId): void {
    this.suspicions.idle(node);
  }

  presumedCrashed(by: NodeId, gid: string, silent: readonly NodeId[], timeoutUs: number): void {
    for (const node of silent) this.suspicions.timedOut(by, node, gid, timeoutUs);
  }

  /** A false suspicion excuses the disagreement on its own transaction, and the balances that it changes. */
  explainDisagreement(isUnreliable: boolean): Exemption | null {
    const gid = this.#ending;
    const cause = this.suspicions.explain(gid, isUnreliable);
    if (cause !== null)
      this.damage.addSplit(this.ghosts.get(gid)!, cause, this.#decidedUs.get(gid) ?? 0);
    return cause;
  }

  override resolved(node: NodeId, gid: string, outcome: Outcome, heuristic: boolean): void {
    this.#ending = gid;
    super.resolved(node, gid, outcome, heuristic);
  }

  /** After a crash during its fsync, a terminator's outcome takes effect in the recovery. */
  protected override participantRecordRecovered(
    node: NodeId,
    { kind, gid }: ParticipantRecord,
  ): void {
    if (kind !== 'commit' && kind !== 'abort') return;
    const branch = this.ghosts.get(gid)?.getBranch(node);
    if (branch?.vote === 'yes' && branch.end === null) this.resolved(node, gid, kind, false);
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
    if (decision === null) this.#decidedUs.set(gid, this.#nowUs());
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
    this.suspicions.sent(from, to, message);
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
