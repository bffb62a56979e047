import type { NodeId } from '../../../../sim/engine/env.ts';
import type { RaftConfig } from '../config.ts';
import { isVoter } from '../membership.ts';
import type { RaftMessage } from '../messages.ts';
import type { RaftView } from '../observer.ts';
import type { Cluster } from './cluster.ts';
import type { Judge } from './judge.ts';

/** A server that campaigns on does so at least once within so many maximum election timeouts. */
const QUIET_TIMEOUTS = 4;

/** The switches that keep a server from deposing a leader which the others hear. */
export function protectsLeaders({ preVote, stickyLeader, checkQuorum }: RaftConfig): boolean {
  return preVote || (stickyLeader && checkQuorum);
}

/**
 * A server that was removed while it was away never learns of it, and campaigns in ever higher terms: where nothing protects
 * the leaders of the others, correct code may never come to rest (dissertation §4.2.3).
 */
export class Disturbance {
  readonly #judge: Judge;
  readonly #config: RaftConfig;
  readonly #cluster: Cluster;
  readonly #nowUs: () => number;
  #last: { readonly by: NodeId; readonly atUs: number } | null = null;

  constructor(judge: Judge, config: RaftConfig, cluster: Cluster, nowUs: () => number) {
    this.#judge = judge;
    this.#config = config;
    this.#cluster = cluster;
    this.#nowUs = nowUs;
  }

  /** Whoever is outside and speaks of a later term than the leader's has campaigned, or hears who does. */
  sending(node: RaftView, message: RaftMessage): void {
    if (protectsLeaders(this.#config)) return;
    const { type } = message;
    if (type === 'RequestVote' && message.leadershipTransfer) return;
    const { membership, currentTerm } =
      this.#cluster.leader() ?? this.#cluster.mostCommitted() ?? node;
    const campaigns = type === 'RequestVote' || node.currentTerm > currentTerm;
    if (campaigns && !isVoter(membership, node.id))
      this.#last = { by: node.id, atUs: this.#nowUs() };
  }

  /** Why nothing need come to rest, in words; null: it must. */
  reason(): string | null {
    if (this.#last === null) return null;
    const { by, atUs } = this.#last;
    if (this.#nowUs() - atUs > QUIET_TIMEOUTS * this.#config.electionTimeoutMaxUs) return null;
    return `${this.#judge.name(by)} was removed, does not know it, and campaigns on; without preVote, or stickyLeader and checkQuorum, it deposes every leader (Ongaro's dissertation, §4.2.3)`;
  }
}
