import type { ClusterMode } from './cluster-mode.ts';
import type { ClusterNode } from './cluster-view.ts';
import { listSlots } from './hash-slots.ts';
import type { VoteRequest } from './messages.ts';

/** `CLUSTER_MF_TIMEOUT`. */
const MANUAL_FAILOVER_TIMEOUT_MS = 5_000;
/** `repl-ping-replica-period` and `cluster-replica-validity-factor`. */
const REPLICA_PING_PERIOD_MS = 10_000;
const VALIDITY_FACTOR = 10;
const RANK_DELAY_MS = 1_000;

interface Attempt {
  /** When the votes are requested. */
  startMs: number;
  /** Number of replicas of the same master that have more data. */
  rank: number;
  /** Null until the votes are requested. */
  epoch: number | null;
  readonly votes: Set<ClusterNode>;
}

/** Replaces a master by one of its replicas, after a failure or `CLUSTER FAILOVER`. */
export class Elections {
  readonly #cluster: ClusterMode;
  #attempt: Attempt | null = null;
  /** A replica's manual failover, which starts once it has replicated up to `offset`. */
  #manual: { readonly endMs: number; offset: number } | null = null;
  /** When this node last voted for a replica of each master. */
  readonly #votedMs = new Map<ClusterNode, number>();

  constructor(cluster: ClusterMode) {
    this.#cluster = cluster;
  }

  /** Unless it is forced, the master first stops its writes, so that none is lost. */
  startManualFailover(isForced: boolean): void {
    const { view, bus, nowMs } = this.#cluster;
    this.#manual = { endMs: nowMs + MANUAL_FAILOVER_TIMEOUT_MS, offset: isForced ? 0 : Infinity };
    if (!isForced) bus.send(view.myMaster.node, { type: 'ClusterPauseRequest' });
  }

  onPauseRequest(replica: ClusterNode): void {
    const { view, bus, server, replication } = this.#cluster;
    if (replica.master !== view.myself || server.availability.isBusy) return;
    server.pauses.begin('failover', 'write', MANUAL_FAILOVER_TIMEOUT_MS);
    bus.send(replica.node, { type: 'ClusterPaused', offset: replication.offset });
  }

  onPaused(master: ClusterNode, offset: number): void {
    if (this.#manual?.offset !== Infinity || master !== this.#cluster.view.myself.master) return;
    this.#manual.offset = offset;
    this.advance();
  }

  onRoleChanged(): void {
    this.#manual = null;
    this.#attempt = null;
    this.#cluster.server.pauses.end('failover');
  }

  /** `clusterHandleSlaveFailover`: schedules an election, requests the votes and counts them. */
  advance(): void {
    const { view, replication, nowMs, nodeTimeoutMs } = this.#cluster;
    const { master } = view.myself;
    if (this.#manual !== null && nowMs > this.#manual.endMs) this.#manual = null;
    if (master === null || view.getSlots(master).length === 0) return;
    const isManual = this.#manual !== null && replication.offset >= this.#manual.offset;
    if (!isManual && (master.health !== 'fail' || !this.#hasRecentData())) return;
    const timeoutMs = Math.max(2 * nodeTimeoutMs, 2_000);
    if (this.#attempt === null || nowMs - this.#attempt.startMs > 2 * timeoutMs)
      this.#attempt = this.#schedule(isManual);
    const attempt = this.#attempt;
    if (attempt.epoch === null && !isManual) {
      const rank = Math.max(attempt.rank, this.#getRank());
      attempt.startMs += (rank - attempt.rank) * RANK_DELAY_MS;
      attempt.rank = rank;
    }
    if (nowMs < attempt.startMs || nowMs - attempt.startMs > timeoutMs) return;
    if (attempt.epoch === null) attempt.epoch = this.#requestVotes(master, isManual);
    else if (attempt.votes.size >= view.quorum) {
      view.myself.configEpoch = Math.max(view.myself.configEpoch, attempt.epoch);
      this.#cluster.ownership.replaceMaster();
    }
  }

  /** `clusterSendFailoverAuthIfNeeded`: one vote in each epoch, and none for an outdated claim. */
  onVoteRequest(candidate: ClusterNode, request: VoteRequest): void {
    const { view, bus, nowMs, nodeTimeoutMs } = this.#cluster;
    const { master } = candidate;
    if (!view.voters.includes(view.myself) || master === null) return;
    if (request.epoch < view.currentEpoch || view.lastVoteEpoch === view.currentEpoch) return;
    if (master.health !== 'fail' && !request.isManual) return;
    if (nowMs - (this.#votedMs.get(master) ?? -Infinity) < 2 * nodeTimeoutMs) return;
    for (const slot of listSlots(request.slots))
      if (
        (view.getOwner(slot)?.configEpoch ?? 0) > request.configEpoch &&
        !view.unclaimed.has(slot)
      )
        return;
    view.lastVoteEpoch = view.currentEpoch;
    view.isDirty = true;
    this.#votedMs.set(master, nowMs);
    bus.send(candidate.node, { type: 'ClusterVote', epoch: view.currentEpoch });
  }

  onVote(voter: ClusterNode, epoch: number): void {
    if (this.#attempt?.epoch !== epoch || !this.#cluster.view.voters.includes(voter)) return;
    this.#attempt.votes.add(voter);
    this.advance();
  }

  /** A replica that has not reached its master since it started, or for a long time, stays one. */
  #hasRecentData(): boolean {
    const { replication, nodeTimeoutMs } = this.#cluster;
    const maxAgeMs = REPLICA_PING_PERIOD_MS + VALIDITY_FACTOR * nodeTimeoutMs;
    return replication.hasSynced && replication.linkDownMs - nodeTimeoutMs <= maxAgeMs;
  }

  /** The delay lets the `fail` flag spread, and lets the replica with the most data go first. */
  #schedule(isManual: boolean): Attempt {
    const { view, bus, server, nowMs } = this.#cluster;
    const rank = isManual ? 0 : this.#getRank();
    const delayMs = isManual ? 0 : 500 + server.env.random('redis-election').below(500);
    for (const sibling of view.getReplicas(view.myMaster))
      if (sibling !== view.myself) bus.send(sibling.node, { type: 'ClusterAnnounce' });
    return { startMs: nowMs + delayMs + rank * RANK_DELAY_MS, rank, epoch: null, votes: new Set() };
  }

  #getRank(): number {
    const { view, replication } = this.#cluster;
    return view
      .getReplicas(view.myMaster)
      .filter((node) => node !== view.myself && node.replicationOffset > replication.offset).length;
  }

  #requestVotes(master: ClusterNode, isManual: boolean): number {
    const { view } = this.#cluster;
    view.currentEpoch += 1;
    view.isDirty = true;
    this.#cluster.broadcast({
      type: 'ClusterVoteRequest',
      epoch: view.currentEpoch,
      configEpoch: master.configEpoch,
      slots: view.getSlots(master),
      isManual,
    });
    return view.currentEpoch;
  }
}
