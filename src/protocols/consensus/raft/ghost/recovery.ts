import { aboutEntry } from '../../../kit/violation-subject.ts';
import type { Exemption } from '../../../kit/exemption.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact } from '../../../../checker/index.ts';
import { electionBoundUs } from '../../../kit/election-timeout.ts';
import { createViolation } from '../../../kit/violations.ts';
import type { InjectedFaults, InvariantViolation, RunPhase } from '../../../kit/protocol.ts';
import type { RaftConfig } from '../config.ts';
import type { AppendEntriesReply, InstallSnapshotReply, RaftMessage } from '../messages.ts';
import type { RaftView } from '../observer.ts';
import { LeaderStability } from './leader-stability.ts';
import { Cluster } from './cluster.ts';
import { Convergence } from './convergence.ts';
import { Disturbance } from './disturbance.ts';
import { quorum } from './elections.ts';
import type { ViolationReporter } from './violation-reporter.ts';

/**
 * Maximum number of times in a row that a follower may reject the same index or chunk on a healed
 * network.
 */
const MAX_REPEATS = 40;

const STABILITY_PROPERTIES = ['leader-within-bound', 'logs-converge', 'liveness'];

interface Repetition {
  what: string;
  count: number;
  /** Whether the leader has sent a request since the last reply. A backlog of old ones counts once. */
  isAskedAgain: boolean;
}

/**
 * Liveness checks after all faults are healed: a leader is elected within a bound, the logs
 * converge, replication makes progress, and the term stays stable while the cluster is idle.
 */
export class Recovery {
  readonly cluster: Cluster;
  readonly #reporter: ViolationReporter;
  readonly #config: RaftConfig;
  readonly #nowUs: () => number;
  readonly #convergence: Convergence;
  readonly #stability: LeaderStability;
  readonly #disturbance: Disturbance;
  #healedUs: number | null = null;
  #leaderSeen = false;
  readonly #repeated: Repetition[][] = [];

  constructor(
    reporter: ViolationReporter,
    config: RaftConfig,
    nowUs: () => number,
    injected?: InjectedFaults,
  ) {
    this.#reporter = reporter;
    this.#config = config;
    this.#nowUs = nowUs;
    this.cluster = new Cluster(reporter, injected);
    this.#convergence = new Convergence(reporter, config, this.cluster, nowUs);
    this.#stability = new LeaderStability(reporter, config, this.cluster);
    this.#disturbance = new Disturbance(reporter, config, this.cluster, nowUs);
  }

  phase(phase: RunPhase): void {
    if (phase === 'idle') this.#stability.idle();
    else {
      this.#healedUs = this.#nowUs();
      this.cluster.healed();
    }
  }

  /** Returns the conditions that have not converged since the faults were healed. */
  unfinished(): readonly InvariantViolation[] {
    if (this.#healedUs === null) return [];
    return [...this.#listMissingLeader(this.#healedUs), ...this.#convergence.unfinished()];
  }

  /** Exempts the stability properties while a removed server disrupts an unprotected cluster. */
  findExemption(property: string): Exemption | null {
    // A term that rises breaks `terms-settle` at once. The others need a voter that followed it.
    const isExplained =
      property === 'terms-settle' ||
      (STABILITY_PROPERTIES.includes(property) && this.#disturbance.hasDeposed());
    const reason = isExplained ? this.#disturbance.reason() : null;
    return reason === null ? null : { reason, setting: 'preVote' };
  }

  sending(node: RaftView, to: NodeId, message: RaftMessage): void {
    if (this.#healedUs === null) return;
    this.#disturbance.sending(node, message);
    this.#leaderSeen ||= this.cluster.leader() !== null;
    this.#stability.sending(node, message);
    const { type } = message;
    if (type === 'AppendEntries' || type === 'InstallSnapshot')
      this.#repetition(to, node.id).isAskedAgain = true;
    if (type === 'AppendEntries') this.#convergence.addressed(to, message);
    else if (type === 'AppendEntriesReply') this.#checkRejection(node, to, message);
    else if (type === 'InstallSnapshotReply') this.#checkChunk(node, to, message);
    else if (type === 'TimeoutNow') {
      this.#convergence.handedOver();
      this.#stability.transferBegun(node, to);
    }
  }

  becameLeader(node: RaftView): void {
    if (this.#healedUs !== null) this.#stability.becameLeader(node);
  }

  /**
   * Split votes and lost messages can delay an election for any time (Raft §5.2). So a missing
   * leader is pending work, which the runner waits for and confirms like any other missed bound.
   */
  #listMissingLeader(healedUs: number): readonly InvariantViolation[] {
    if (this.#leaderSeen || this.cluster.leader() !== null) return [];
    // Until then, `logs-converge` alone reports it.
    if (this.#nowUs() - healedUs <= electionBoundUs(this.#config)) return [];
    const membership = this.cluster.maxCommitted()?.membership;
    // A leader cannot be elected unless a quorum can participate.
    if (membership === undefined || !quorum(membership, (id) => this.cluster.ready(id))) return [];
    const message = fact`No leader was elected after the faults were healed.`;
    return [
      createViolation('leader-within-bound', membership.voters, message, this.cluster.states()),
    ];
  }

  #repetition(node: NodeId, to: NodeId): Repetition {
    return ((this.#repeated[node] ??= [])[to] ??= { what: '', count: 0, isAskedAgain: false });
  }

  #isRepeated(node: NodeId, to: NodeId, what: string): boolean {
    const repetition = this.#repetition(node, to);
    repetition.count =
      repetition.what === what ? repetition.count + Number(repetition.isAskedAgain) : 1;
    repetition.isAskedAgain = false;
    repetition.what = what;
    return repetition.count > MAX_REPEATS;
  }

  /** A leader must backtrack after a rejection, so no index is rejected forever (Raft §5.3). */
  #checkRejection(node: RaftView, to: NodeId, reply: AppendEntriesReply): void {
    const { success, term, rejectedIndex } = reply;
    if (success || !this.#leads(to, term)) {
      this.#repetition(node.id, to).count = 0;
      return;
    }
    if (!this.#isRepeated(node.id, to, `${term}/${rejectedIndex}`)) return;
    this.#reporter.violated(
      'replication-progresses',
      [to, node.id],
      aboutEntry(
        rejectedIndex,
        fact`${this.#reporter.name(node.id)} rejected index ${rejectedIndex} from ${this.#reporter.name(to)}, leader of term ${term}, ${MAX_REPEATS} times: the leader does not backtrack.`,
      ),
      this.cluster.states(),
    );
  }

  /**
   * Only the current leader counts, because every message from a deposed leader is rejected for its
   * term.
   */
  #leads(id: NodeId, term: number): boolean {
    const node = this.cluster.running[id];
    return node?.role === 'leader' && node.currentTerm === term;
  }

  #checkChunk(node: RaftView, to: NodeId, reply: InstallSnapshotReply): void {
    const { term, lastIncludedIndex, received, installed } = reply;
    if (!this.#leads(to, term)) return;
    if (!this.#isRepeated(node.id, to, `${term}/${lastIncludedIndex}/${received}/${installed}`))
      return;
    this.#reporter.violated(
      'replication-progresses',
      [to, node.id],
      aboutEntry(
        lastIncludedIndex,
        fact`${this.#reporter.name(node.id)} replied to ${this.#reporter.name(to)} ${MAX_REPEATS} times that it has ${installed ? fact`all` : received} records of the snapshot at index ${lastIncludedIndex}: the transfer makes no progress.`,
      ),
      this.cluster.states(),
    );
  }
}
