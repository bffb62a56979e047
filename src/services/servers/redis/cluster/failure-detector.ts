import type { ClusterMode } from './cluster-mode.ts';
import type { ClusterNode } from './cluster-view.ts';
import { countSlots, SLOT_COUNT } from './hash-slots.ts';

/** Stands in for TCP's retransmissions, and for reconnecting. */
const REPEAT_PING_MS = 300;
/** `CLUSTER_WRITABLE_DELAY`: a restarted master waits, so that it can learn of a failover. */
const WRITABLE_DELAY_MS = 2_000;
const MIN_REJOIN_DELAY_MS = 500;
const MAX_REJOIN_DELAY_MS = 5_000;

/** Decides which nodes have failed, and whether the cluster is up. The rules follow `cluster.c`. */
export class FailureDetector {
  /** `cluster_state`. */
  isClusterUp: boolean;
  readonly #cluster: ClusterMode;
  readonly #lastPingMs = new Map<ClusterNode, number>();
  readonly #startedMs: number;
  #inMinorityMs = -Infinity;

  constructor(cluster: ClusterMode, isFirstBoot: boolean) {
    this.#cluster = cluster;
    this.isClusterUp = isFirstBoot;
    this.#startedMs = cluster.nowMs;
  }

  /** `clusterCron`: pings after half the node timeout, and flags `pfail` after a whole one. */
  onRound(): void {
    const { view, bus, nowMs, nodeTimeoutMs } = this.#cluster;
    for (const node of view.others) {
      const isDue =
        node.pingSentMs === null
          ? nowMs - node.pongReceivedMs > nodeTimeoutMs / 2
          : nowMs - this.#lastPingMs.get(node)! >= Math.min(REPEAT_PING_MS, nodeTimeoutMs / 4);
      if (isDue) {
        node.pingSentMs ??= nowMs;
        this.#lastPingMs.set(node, nowMs);
        bus.sendHeartbeat(node.node, 'ClusterPing');
      }
      if (node.health === 'ok' && nowMs - (node.pingSentMs ?? nowMs) > nodeTimeoutMs)
        node.health = 'pfail';
    }
    this.updateState();
  }

  /** `clearNodeFailureIfNeeded`: a master with slots stays failed until a replica had its chance. */
  onPong(node: ClusterNode): void {
    const { view, nowMs, nodeTimeoutMs } = this.#cluster;
    node.pingSentMs = null;
    node.pongReceivedMs = nowMs;
    const awaitsFailover =
      node.health === 'fail' &&
      view.getSlots(node).length > 0 &&
      nowMs - node.failedAtMs <= 2 * nodeTimeoutMs;
    if (!awaitsFailover) node.health = 'ok';
  }

  /** `markNodeAsFailingIfNeeded`: `pfail` becomes `fail` when a majority of masters reports it. */
  onGossip(sender: ClusterNode, failing: readonly number[]): void {
    const { view, nowMs } = this.#cluster;
    if (sender.master !== null) return;
    for (const node of view.others) {
      if (!failing.includes(node.index)) {
        node.failureReports.delete(sender);
        continue;
      }
      node.failureReports.set(sender, nowMs);
      const reports = this.countReports(node) + (view.myself.master === null ? 1 : 0);
      if (node.health !== 'pfail' || reports < view.quorum) continue;
      this.markFailed(node);
      this.#cluster.broadcast({ type: 'ClusterFail', node: node.index });
    }
  }

  markFailed(node: ClusterNode): void {
    if (node.health === 'fail' || node === this.#cluster.view.myself) return;
    node.health = 'fail';
    node.failedAtMs = this.#cluster.nowMs;
    const { env } = this.#cluster.server;
    env.log(() => `marked ${env.nameOf(node.node)} as failed`);
    this.updateState();
  }

  /** A report is valid for two node timeouts. */
  countReports({ failureReports }: ClusterNode): number {
    const { nowMs, nodeTimeoutMs } = this.#cluster;
    return [...failureReports.values()].filter((atMs) => nowMs - atMs <= 2 * nodeTimeoutMs).length;
  }

  /** `clusterUpdateState`: the cluster is down in a minority, and while a slot has no live master. */
  updateState(): void {
    const { view, server, nowMs, nodeTimeoutMs } = this.#cluster;
    const { voters } = view;
    const isInMinority = voters.filter(({ health }) => health === 'ok').length <= voters.length / 2;
    if (isInMinority) this.#inMinorityMs = nowMs;
    let servedSlots = 0;
    for (const node of voters)
      if (node.health !== 'fail') servedSlots += countSlots(view.getSlots(node));
    const isUp =
      !isInMinority &&
      (servedSlots === SLOT_COUNT || !server.parameters.isOn('cluster-require-full-coverage'));
    if (isUp === this.isClusterUp) return;
    const rejoinDelayMs = Math.min(
      Math.max(nodeTimeoutMs, MIN_REJOIN_DELAY_MS),
      MAX_REJOIN_DELAY_MS,
    );
    const mustWait =
      nowMs - this.#inMinorityMs < rejoinDelayMs || nowMs - this.#startedMs < WRITABLE_DELAY_MS;
    if (isUp && view.myself.master === null && mustWait) return;
    this.isClusterUp = isUp;
    server.env.log(() => `cluster state changed: ${isUp ? 'ok' : 'fail'}`);
  }
}
