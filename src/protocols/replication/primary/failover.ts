import type { NodeEnv, NodeId } from '../../../sim/engine/env.ts';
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
  isFit(claim: Claim): boolean;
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
  readonly #copy: Candidate;
  #heardUs = 0;
  #votes = new Set<NodeId>();
  /** Highest epoch that any replica has claimed. A new claim must be higher. */
  #claimed = 0;
  /** Epoch of this replica's pre-vote in progress, or 0 if there is none. */
  #trial = 0;

  constructor(env: NodeEnv, config: StoreConfig, others: readonly NodeId[], copy: Candidate) {
    this.#env = env;
    this.#config = config;
    this.#others = others;
    this.#copy = copy;
  }

  /** Resets the failure detector, as after a message from the primary. */
  heard(): void {
    this.#trial = 0;
    this.#heardUs = this.#env.monotonicUs();
    if (this.#config.failover === 'automatic') this.#expectPrimary();
  }

  /** Stops the failure detector because this replica has become primary. */
  over(): void {
    this.#env.cancelTimer('silence');
  }

  /**
   * Handles a primary timeout by starting a pre-vote, so that one partitioned replica cannot depose
   * a healthy primary. This corresponds to Sentinel's "objectively down" state and MongoDB's
   * dry-run election.
   */
  silent(): void {
    if (this.#copy.role === 'primary') return;
    this.#trial = this.#nextEpoch();
    this.#votes.clear();
    this.#claim(this.#trial, true);
    this.#expectPrimary();
    if (this.#agreed(this.#env.id)) this.#stand();
  }

  claims(from: NodeId, claim: Claim): void {
    const { epoch, isTrial } = claim;
    this.#claimed = Math.max(this.#claimed, epoch);
    if (epoch <= this.#copy.epoch || this.#copy.role === 'primary') return;
    if (!this.#isSilent() || !this.#copy.isFit(claim)) return;
    const agree = (): void => {
      this.#env.send<Vote>(from, { type: 'Vote', epoch, isTrial });
    };
    if (isTrial) {
      agree();
      return;
    }
    this.#copy.role = 'replica';
    this.#copy.agreeTo(epoch, agree);
  }

  votes(from: NodeId, { epoch, isTrial }: Vote): void {
    const { role, epoch: claimed } = this.#copy;
    if (isTrial ? epoch !== this.#trial : role !== 'claimant' || epoch !== claimed) return;
    if (!this.#agreed(from)) return;
    if (isTrial) this.#stand();
    else this.#copy.lead();
  }

  #stand(): void {
    this.#trial = 0;
    this.#copy.role = 'claimant';
    this.#votes.clear();
    this.#copy.agreeTo(this.#nextEpoch(), () => {
      this.#claim(this.#copy.epoch, false);
      if (this.#agreed(this.#env.id)) this.#copy.lead();
    });
  }

  #claim(epoch: number, isTrial: boolean): void {
    const { end } = this.#copy.writes;
    for (const id of this.#others)
      this.#env.send<Claim>(id, { type: 'Claim', epoch, end, isTrial });
  }

  #nextEpoch(): number {
    return epochAfter(Math.max(this.#copy.epoch, this.#claimed));
  }

  /** A replica votes only if it has not heard from the primary either. */
  #isSilent(): boolean {
    return this.#env.monotonicUs() - this.#heardUs >= this.#config.failoverAfterUs;
  }

  /** The timeout is randomized, so that two replicas rarely campaign at the same time. */
  #expectPrimary(): void {
    const { failoverAfterUs } = this.#config;
    const drawnUs = this.#env.random('failover').below(failoverAfterUs);
    this.#env.setTimer('silence', failoverAfterUs + drawnUs);
  }

  /** Records a vote and returns true if a majority has voted. */
  #agreed(voter: NodeId): boolean {
    this.#votes.add(voter);
    return this.#votes.size > (this.#others.length + 1) >> 1;
  }
}
