import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import type { StoreConfig } from '../config.ts';
import type { Claim, Vote } from './messages.ts';
import { epochAfter, type WriteLog } from './write-log.ts';

export type Role = 'primary' | 'replica' | 'claimant';

/** The part of a replica that the election needs. */
export interface Candidate {
  role: Role;
  readonly epoch: number;
  readonly writes: WriteLog;
  /** Returns true if the claimant's log is good enough for this replica to vote for it. */
  mayVoteFor(claim: Claim): boolean;
  /** Returns the highest epoch that a server may take without an election. */
  getReservedEpoch(): number;
  /** Persists the epoch and then calls `then`. */
  agreeTo(epoch: number, then: () => void): void;
  lead(): void;
}

/**
 * Returns the lease of a fenced primary. It is 3/4 of `failoverAfter`, which tolerates 25% clock
 * drift.
 */
export function leaseUs({ failoverAfterUs }: StoreConfig): number {
  return Math.floor((failoverAfterUs * 3) / 4);
}

/**
 * Elects a replacement for an unresponsive primary. As in Redis Sentinel and MongoDB, a majority
 * must agree.
 */
export class Failover {
  readonly #env: NodeEnv;
  readonly #config: StoreConfig;
  readonly #others: readonly NodeId[];
  readonly #replica: Candidate;
  #heardUs = 0;
  readonly #votes = new Set<NodeId>();
  /** A pre-vote can begin while votes are still on their way, and must not be counted with them. */
  readonly #trialVotes = new Set<NodeId>();
  /** Highest epoch that any replica has claimed. A new claim must be higher. */
  #claimed = 0;
  /** Epoch of this replica's pre-vote in progress, or 0 if there is none. */
  #trial = 0;

  constructor(env: NodeEnv, config: StoreConfig, others: readonly NodeId[], replica: Candidate) {
    this.#env = env;
    this.#config = config;
    this.#others = others;
    this.#replica = replica;
  }

  /** Resets the failure detector, as after a message from the primary. */
  heard(): void {
    this.#trial = 0;
    this.#heardUs = this.#env.monotonicUs();
    if (this.#config.failover === 'automatic') this.#expectPrimary();
  }

  /** Stops the failure detector and any pre-vote, because this replica has become primary. */
  stop(): void {
    this.#trial = 0;
    this.#env.cancelTimer('silence');
  }

  /**
   * Handles a primary timeout by starting a pre-vote, so that one partitioned replica cannot depose
   * a healthy primary. This corresponds to Sentinel's "objectively down" state and MongoDB's
   * dry-run election.
   */
  onPrimaryTimeout(): void {
    if (this.#replica.role === 'primary') return;
    this.#trial = this.#nextEpoch();
    this.#trialVotes.clear();
    this.#claim(this.#trial, true);
    this.#expectPrimary();
    if (this.#recordVote(this.#env.id, true)) this.#campaign();
  }

  onClaim(from: NodeId, claim: Claim): void {
    const { epoch, isTrial } = claim;
    this.#claimed = Math.max(this.#claimed, epoch);
    if (epoch <= this.#replica.epoch || this.#replica.role === 'primary') return;
    if (!this.#isSilent() || !this.#replica.mayVoteFor(claim)) return;
    const agree = (): void => {
      this.#env.send<Vote>(from, { type: 'Vote', epoch, isTrial });
    };
    if (isTrial) {
      agree();
      return;
    }
    this.#replica.role = 'replica';
    this.#replica.agreeTo(epoch, agree);
  }

  onVote(from: NodeId, { epoch, isTrial }: Vote): void {
    const { role, epoch: claimed } = this.#replica;
    if (isTrial ? epoch !== this.#trial : role !== 'claimant' || epoch !== claimed) return;
    if (!this.#recordVote(from, isTrial)) return;
    if (isTrial) this.#campaign();
    else this.#replica.lead();
  }

  #campaign(): void {
    this.#trial = 0;
    this.#replica.role = 'claimant';
    this.#votes.clear();
    this.#replica.agreeTo(this.#nextEpoch(), () => {
      this.#claim(this.#replica.epoch, false);
      if (this.#recordVote(this.#env.id, false)) this.#replica.lead();
    });
  }

  #claim(epoch: number, isTrial: boolean): void {
    const { end } = this.#replica.writes;
    for (const id of this.#others)
      this.#env.send<Claim>(id, { type: 'Claim', epoch, end, isTrial });
  }

  #nextEpoch(): number {
    return epochAfter(
      Math.max(this.#replica.epoch, this.#claimed, this.#replica.getReservedEpoch()),
    );
  }

  /** A replica votes only if it has not heard from the primary either. */
  #isSilent(): boolean {
    return this.#env.monotonicUs() - this.#heardUs >= this.#config.failoverAfterUs;
  }

  /** The timeout is randomized, so that two replicas rarely campaign at the same time. */
  #expectPrimary(): void {
    const { failoverAfterUs } = this.#config;
    const jitterUs = this.#env.random('failover').below(failoverAfterUs);
    this.#env.setTimer('silence', failoverAfterUs + jitterUs);
  }

  /** Records a vote and returns true if a majority has voted. */
  #recordVote(voter: NodeId, isTrial: boolean): boolean {
    const votes = isTrial ? this.#trialVotes : this.#votes;
    return votes.add(voter).size > (this.#others.length + 1) >> 1;
  }
}
