import { aboutElection } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact } from '../../../../checker/index.ts';
import type { RaftConfig } from '../config.ts';
import { isMember } from '../membership.ts';
import type { RaftMessage } from '../messages.ts';
import type { RaftView } from '../observer.ts';
import type { Cluster } from './cluster.ts';
import { protectsLeaders } from './disturbance.ts';
import type { ViolationReporter } from './violation-reporter.ts';

/**
 * Number of consecutive failed leadership transfers on a healed network that counts as a violation.
 */
const MAX_FAILED_TRANSFERS = 8;

/**
 * Checks leadership when no fault is active: the leader stays unless a change is requested, and a
 * requested transfer succeeds.
 */
export class LeaderStability {
  readonly #reporter: ViolationReporter;
  readonly #config: RaftConfig;
  readonly #cluster: Cluster;
  /** Term that must not change during the idle phase, or null outside that phase. */
  #settledTerm: number | null = null;
  /** Non-members that advanced to a later term during the idle phase. */
  readonly #outsiders = new Set<NodeId>();
  /** The latest leadership transfer whose outcome is not known yet. */
  #transfer: { readonly term: number; readonly target: NodeId } | null = null;
  #failedTransfers = 0;

  constructor(reporter: ViolationReporter, config: RaftConfig, cluster: Cluster) {
    this.#reporter = reporter;
    this.#config = config;
    this.#cluster = cluster;
  }

  /** Starts the idle phase, from which point the current leader must stay. */
  idle(): void {
    const leader = this.#cluster.leader();
    if (leader === null) return;
    this.#settledTerm = leader.currentTerm;
    for (const node of this.#cluster.running)
      if (node !== undefined && node.currentTerm > leader.currentTerm) this.#outsiders.add(node.id);
  }

  sending(node: RaftView, message: RaftMessage): void {
    if (this.#settledTerm !== null) this.#checkTerm(node, message, this.#settledTerm);
  }

  /** No member may advance its term while the leader of the settled term is still leading. */
  #checkTerm(node: RaftView, message: RaftMessage, settledTerm: number): void {
    if (node.currentTerm <= settledTerm) return;
    const before = this.#cluster.running.find((one) => one?.role === 'leader' && !one.inert);
    const handedOver = message.type === 'RequestVote' && message.leadershipTransfer;
    if (before === undefined || before.currentTerm > settledTerm || handedOver) {
      // The leader stepped down or transferred leadership, so the new term becomes the settled one.
      this.#settledTerm = node.currentTerm;
      return;
    }
    // A server that was just re-added counts as a non-member until the leader has reached it.
    const reached = (before.progress[node.id]?.matchIndex ?? 0) > 0;
    if (!isMember(before.membership, node.id) || !reached) {
      this.#outsiders.add(node.id);
      if (!protectsLeaders(this.#config)) {
        // A member that the leader has not reached may legitimately depose it. Disruption by a
        // removed server is a known limitation of an unprotected cluster (dissertation §4.2.3): it
        // is reported here and then exempted by `Disturbance`.
        if (isMember(before.membership, node.id)) this.#settledTerm = null;
        else this.#reportTermChange(node, before, settledTerm);
      }
      return;
    }
    if (this.#outsiders.delete(node.id)) {
      // A re-added server brings the higher term that it reached outside. One election is needed
      // before it can follow a leader (etcd#8501).
      this.#settledTerm = node.currentTerm;
      return;
    }
    this.#reportTermChange(node, before, settledTerm);
  }

  #reportTermChange(node: RaftView, before: RaftView, settledTerm: number): void {
    this.#settledTerm = node.currentTerm;
    this.#reporter.violated(
      'terms-settle',
      [node.id, before.id],
      aboutElection(
        node.currentTerm,
        fact`${this.#reporter.name(node.id)} advanced to term ${node.currentTerm} although ${this.#reporter.name(before.id)} is leader of term ${settledTerm}, no fault is active and no change was requested.`,
      ),
      this.#cluster.states(),
    );
  }

  /** Called when a leader sends TimeoutNow to its successor. */
  transferBegun({ currentTerm }: RaftView, to: NodeId): void {
    if (this.#transfer !== null) this.#countFailedTransfer();
    this.#transfer = { term: currentTerm, target: to };
  }

  becameLeader(node: RaftView): void {
    const transfer = this.#transfer;
    if (transfer === null || node.currentTerm <= transfer.term) return;
    this.#transfer = null;
    if (node.id === transfer.target) this.#failedTransfers = 0;
    else this.#countFailedTransfer();
  }

  /** Counts a transfer whose target did not become the next leader. */
  #countFailedTransfer(): void {
    this.#failedTransfers += 1;
    if (this.#failedTransfers < MAX_FAILED_TRANSFERS) return;
    this.#reporter.violated(
      'handovers-succeed',
      [],
      fact`${MAX_FAILED_TRANSFERS} leadership transfers in a row failed on a healed network: the target did not become the next leader.`,
      this.#cluster.states(),
    );
  }
}
