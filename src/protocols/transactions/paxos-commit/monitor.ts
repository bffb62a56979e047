import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { Message, NodeId } from '../../../sim/index.ts';
import { addUnique } from '../../../util/index.ts';
import { fact, phrase } from '../../../checker/index.ts';
import {
  ballotKey,
  CommitMonitor,
  type CoordinatorRecord,
  type Decision,
  type Ghost,
  type Outcome,
  type Prepare,
} from '../two-phase/index.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import { groupSize, type PaxosConfig } from './config.ts';
import { countVotes, type PaxosMessage } from './messages.ts';

/**
 * Checks the two-phase commit invariants. A transaction counts as decided once F+1 acceptors have
 * persisted its votes in one ballot.
 */
export class PaxosMonitor extends CommitMonitor {
  readonly #group: ReadonlySet<NodeId>;
  readonly #quorum: number;
  /** Transactions for which Prepare was sent. */
  readonly #prepareSent = new Set<string>();
  readonly #accepted = new Map<string, NodeId[]>();

  constructor(context: MonitorContext<PaxosConfig>) {
    super(context);
    const { servers, config } = context;
    this.#group = new Set(servers.slice(0, groupSize(config)));
    this.#quorum = config.faults + 1;
  }

  protected override coordinatorRecordDurable(node: NodeId, record: CoordinatorRecord): void {
    if (record.kind !== 'accepted') return;
    const { gid, ballot, votes } = record;
    const subject = ballotKey(gid, ballot);
    const nodes = this.#accepted.get(subject) ?? [];
    addUnique(nodes, node);
    this.#accepted.set(subject, nodes);
    if (nodes.length === this.#quorum)
      this.decision(gid, countVotes(votes, 'no') > 0 ? 'abort' : 'commit');
  }

  protected override isParticipant(node: NodeId): boolean {
    return !this.#group.has(node);
  }

  override decided(node: NodeId, gid: string, outcome: Outcome): void {
    const ghost = this.ghosts.get(gid);
    if (ghost === undefined || outcome === 'commit' || !this.#prepareSent.has(gid))
      super.decided(node, gid, outcome);
    else if (ghost.hasVote('no')) this.decision(gid, 'abort');
    else this.#mustBeChosen(node, ghost, 'abort');
  }

  override sending(from: NodeId, to: NodeId, message: Message): void {
    super.sending(from, to, message);
    const typed = message as PaxosMessage | Prepare;
    const { type } = typed;
    if (type === 'Prepare') this.#prepareSent.add(typed.gid);
    else if (type === 'Phase1b')
      this.messageInvariants.ballotMustBeDurable(from, typed, 'promised');
    else if (type === 'Accepted')
      this.messageInvariants.ballotMustBeDurable(from, typed, 'accepted');
  }

  /** An outcome that a member sends must be chosen or follow from a no vote. */
  protected override checkDecisionDurable(from: NodeId, { gid, outcome }: Decision): void {
    const ghost = this.ghosts.get(gid);
    if (ghost !== undefined) this.#mustBeChosen(from, ghost, outcome);
  }

  #mustBeChosen(node: NodeId, { gid, decision }: Ghost, outcome: Outcome): void {
    if (decision === outcome) return;
    this.reporter.violated(
      'chosen-before-announced',
      [node],
      aboutTransaction(
        gid,
        fact`${this.reporter.name(node)} decided ${phrase(outcome)} for ${gid} before ${this.#quorum} acceptors had persisted that outcome in one ballot.`,
      ),
    );
  }
}
