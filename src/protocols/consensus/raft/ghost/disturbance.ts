import type { NodeId } from '../../../../sim/index.ts';
import { electionBoundUs } from '../../../kit/election-timeout.ts';
import type { RaftConfig } from '../config.ts';
import { isVoter } from '../membership.ts';
import type { RaftMessage } from '../messages.ts';
import type { RaftView } from '../observer.ts';
import type { Cluster } from './cluster.ts';
import type { ViolationReporter } from './violation-reporter.ts';

/**
 * A server that keeps campaigning does so at least once within this many maximum election timeouts.
 */
const QUIET_TIMEOUTS = 4;

/** Returns true if the configuration prevents a server from deposing a healthy leader. */
export function protectsLeaders({ preVote, stickyLeader, checkQuorum }: RaftConfig): boolean {
  return preVote || (stickyLeader && checkQuorum);
}

/**
 * Detects disruptive servers (dissertation §4.2.3). A server that was removed while unreachable
 * never learns of it and campaigns with ever higher terms. Without pre-vote or leader stickiness,
 * even a correct cluster may then never stabilize.
 */
export class Disturbance {
  readonly #reporter: ViolationReporter;
  readonly #config: RaftConfig;
  readonly #cluster: Cluster;
  readonly #nowUs: () => number;
  #last: { readonly by: NodeId; readonly term: number; readonly atUs: number } | null = null;
  /** The non-voters whose term has exceeded the cluster's. Any other deposes no leader. */
  readonly #ahead = new Set<NodeId>();
  /** The terms that such a server reached before the cluster. */
  readonly #forcedTerms = new Set<number>();
  #deposedUs = -Infinity;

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

  /**
   * A non-voter is disruptive if it requests votes or sends a message with a higher term than the
   * leader's.
   */
  sending(node: RaftView, message: RaftMessage): void {
    if (protectsLeaders(this.#config)) return;
    const { type } = message;
    if (type === 'RequestVote' && message.leadershipTransfer) return;
    const { membership, currentTerm } =
      this.#cluster.leader() ?? this.#cluster.maxCommitted() ?? node;
    const campaigns = type === 'RequestVote' || node.currentTerm > currentTerm;
    if (isVoter(membership, node.id) && this.#forcedTerms.delete(node.currentTerm))
      this.#deposedUs = this.#nowUs();
    if (!campaigns || isVoter(membership, node.id)) return;
    if (node.currentTerm > currentTerm) {
      this.#ahead.add(node.id);
      this.#forcedTerms.add(node.currentTerm);
    }
    if (this.#ahead.has(node.id))
      this.#last = { by: node.id, term: node.currentTerm, atUs: this.#nowUs() };
  }

  /** Returns whether a voter has adopted such a term within the time that an election may take. */
  hasDeposed(): boolean {
    return this.#nowUs() - this.#deposedUs <= electionBoundUs(this.#config);
  }

  /** Returns the reason why the cluster need not stabilize, or null if it must. */
  reason(): string | null {
    if (this.#last === null) return null;
    const { by, term, atUs } = this.#last;
    if (this.#nowUs() - atUs > QUIET_TIMEOUTS * this.#config.electionTimeoutMaxUs) return null;
    return `${this.#reporter.name(by)} does not know that it was removed and keeps starting elections, last for term ${term}; without preVote, or stickyLeader with checkQuorum, it deposes every leader (Ongaro's dissertation, §4.2.3)`;
  }
}
