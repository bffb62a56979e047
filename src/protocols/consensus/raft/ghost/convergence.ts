import { aboutEntry } from '../../../kit/violation-subject.ts';
import { fact, type Fact } from '../../../../util/index.ts';
import { createViolation } from '../../../kit/violations.ts';
import type { InvariantViolation } from '../../../kit/protocol.ts';
import type { RaftConfig } from '../config.ts';
import { isMember } from '../membership.ts';
import type { RaftView } from '../observer.ts';
import type { Cluster } from './cluster.ts';
import { quorum } from './elections.ts';
import type { ViolationReporter } from './violation-reporter.ts';

/**
 * With an operator that keeps changing the cluster, all conditions may never be true at once. Each
 * condition must therefore have been true within this many maximum election timeouts.
 */
const WINDOW_TIMEOUTS = 4;
/**
 * Extra time, in maximum election timeouts, for a leader that backtracks one entry per round trip.
 */
const SLOW_BACKTRACKING_TIMEOUTS = 10;

/**
 * Checks that after the faults are healed, all members converge on one leader, log, commit index
 * and state.
 */
export class Convergence {
  readonly #reporter: ViolationReporter;
  readonly #config: RaftConfig;
  readonly #cluster: Cluster;
  readonly #nowUs: () => number;
  /** Time at which each condition was last true. */
  readonly #trueUs = new Map<string, number>();
  /** Violation message of each condition that was false at the last check. */
  readonly #wrong = new Map<
    string,
    { readonly message: Fact; readonly nodes: readonly number[] }
  >();
  #handedOverUs = Number.NEGATIVE_INFINITY;
  /** For each follower, its current term and replication session, and when they began. */
  readonly #sessions: { term: number; session: number; sinceUs: number }[] = [];

  constructor(
    reporter: ViolationReporter,
    config: RaftConfig,
    cluster: Cluster,
    nowUs: () => number,
  ) {
    this.#reporter = reporter;
    this.#config = config;
    this.#cluster = cluster;
    this.#nowUs = nowUs;
  }

  /** Called when a leader sends AppendEntries to a follower. */
  addressed(
    to: number,
    { term, session }: { readonly term: number; readonly session: number },
  ): void {
    const current = this.#sessions[to];
    if (
      current !== undefined &&
      (current.term > term || (current.term === term && current.session === session))
    )
      return;
    this.#sessions[to] = { term, session, sinceUs: this.#nowUs() };
  }

  handedOver(): void {
    this.#handedOverUs = this.#nowUs();
  }

  /** Returns a violation for each condition that has been false for too long. */
  unfinished(): readonly InvariantViolation[] {
    const absent = this.#cluster.running.findIndex(
      (node, id) => node?.inert !== false && !this.#cluster.isLost(id),
    );
    if (absent >= 0) {
      const message = fact`After the faults were healed, ${this.#reporter.name(absent)} does not take part, although no fault destroyed its data.`;
      return [createViolation('logs-converge', [absent], message, this.#cluster.states())];
    }
    const nowUs = this.#nowUs();
    const timeoutUs = this.#config.electionTimeoutMaxUs;
    if (this.#mayStillBacktrack(nowUs, this.#handedOverUs)) return [];
    this.#evaluate();
    const violations: InvariantViolation[] = [];
    for (const [condition, { message, nodes }] of this.#wrong)
      if (nowUs - this.#lastTrue(condition) > WINDOW_TIMEOUTS * timeoutUs)
        violations.push(createViolation('logs-converge', nodes, message, this.#cluster.states()));
    return violations;
  }

  /** Returns true if slow backtracking may not have had time to finish since `sinceUs`. */
  #mayStillBacktrack(nowUs: number, sinceUs: number): boolean {
    const { backtracking, electionTimeoutMaxUs } = this.#config;
    return (
      backtracking === 'slow' && nowUs - sinceUs < SLOW_BACKTRACKING_TIMEOUTS * electionTimeoutMaxUs
    );
  }

  /** Evaluates the conditions. While there is no leader, the others keep their last result. */
  #evaluate(): void {
    const leader = this.#cluster.leader();
    if (leader !== null) this.#wrong.clear();
    const members = leader?.membership ?? this.#cluster.maxCommitted()?.membership;
    // Convergence is not required unless a quorum can participate.
    if (members === undefined || !quorum(members, (id) => this.#cluster.ready(id))) return;
    if (leader === null) {
      this.#note(
        'leader',
        fact`The servers did not agree on a leader after the faults were healed.`,
      );
      return;
    }
    this.#note('leader', null);
    this.#note('joint phase', this.#stillJoint(leader), leader.id);
    this.#note('handover', this.#stillTransferring(leader), leader.id);
    this.#note('commit', this.#stillUncommitted(leader), leader.id);
    const { running } = this.#cluster;
    for (let id = 0; id < running.length; id += 1) {
      const node = running[id];
      if (node !== undefined && isMember(members, id) && this.#reachable(node, leader))
        this.#note(`log of ${id}`, this.#stillBehind(node, leader), id, leader.id);
    }
  }

  /**
   * Records the result of a condition. `wrong` is the violation message, or null if the condition
   * is true.
   */
  #note(condition: string, wrong: Fact | null, ...nodes: number[]): void {
    if (wrong === null) this.#trueUs.set(condition, this.#nowUs());
    else this.#wrong.set(condition, { message: wrong, nodes });
  }

  #lastTrue(condition: string): number {
    return this.#trueUs.get(condition) ?? Number.NEGATIVE_INFINITY;
  }

  #reachable(node: RaftView, leader: RaftView): boolean {
    return (
      node !== leader &&
      this.#cluster.ready(node.id) &&
      this.#cluster.areLinked(node.id, leader.id) &&
      // A member that was removed and re-added restarts backtracking from the end of the leader's
      // log.
      !this.#mayStillBacktrack(this.#nowUs(), this.#sessions[node.id]?.sinceUs ?? 0)
    );
  }

  #stillJoint({ id, membership }: RaftView): Fact | null {
    if (membership.outgoing === null || !this.#config.autoLeave) return null;
    return fact`After the faults were healed, ${this.#reporter.name(id)} has not left joint consensus.`;
  }

  #stillTransferring({ id, transferTarget }: RaftView): Fact | null {
    if (transferTarget === null) return null;
    return fact`After the faults were healed, ${this.#reporter.name(id)} is still transferring leadership to ${this.#reporter.name(transferTarget)} and rejects commands.`;
  }

  #stillUncommitted({ id, currentTerm, commitIndex, log }: RaftView): Fact | null {
    if (commitIndex === log.lastIndex) return null;
    return aboutEntry(
      commitIndex + 1,
      fact`After the faults were healed, ${this.#reporter.name(id)}, leader of term ${currentTerm}, has committed only ${commitIndex} of ${log.lastIndex} entries.`,
    );
  }

  #stillBehind(node: RaftView, leader: RaftView): Fact | null {
    const { log, commitIndex } = leader;
    const equal =
      node.log.lastIndex === log.lastIndex &&
      node.log.lastTerm === log.lastTerm &&
      node.commitIndex === commitIndex &&
      node.lastApplied === commitIndex;
    if (equal) return null;
    return aboutEntry(
      Math.min(node.lastApplied + 1, log.lastIndex),
      fact`After the faults were healed, ${this.#reporter.name(node.id)} has not caught up with the log of ${this.#reporter.name(leader.id)}, leader of term ${leader.currentTerm}.`,
    );
  }
}
