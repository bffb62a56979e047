// The replies of the CLUSTER subcommands that describe a node's view.

import type { TypedReply } from '../resp-writer.ts';
import type { ClusterMode } from './cluster-mode.ts';
import type { ClusterNode } from './cluster-view.ts';
import { countSlots } from './hash-slots.ts';

const BUS_PORT_OFFSET = 10_000;
const HEALTH_FLAGS = { ok: [], pfail: ['fail?'], fail: ['fail'] } as const;

/** Leaves out replicas that have failed or that have replicated nothing yet. */
export function describeSlots(cluster: ClusterMode): TypedReply {
  const { view, server } = cluster;
  return view.voters
    .flatMap((master) => {
      const replicas = view
        .getReplicas(master)
        .filter((node) => getHealth(cluster, node) === 'online');
      const nodes = [master, ...replicas].map(({ address, id }) => [
        address,
        server.settings.port,
        id,
        { map: [] },
      ]);
      return view.getSlots(master).map((range) => [...range, ...nodes] as const);
    })
    .sort(([a], [b]) => a - b);
}

export function describeShards(cluster: ClusterMode): TypedReply {
  const { view, server } = cluster;
  const describe = (node: ClusterNode): TypedReply => ({
    map: Object.entries({
      id: node.id,
      port: server.settings.port,
      ip: node.address,
      endpoint: node.address,
      role: node.master === null ? 'master' : 'replica',
      'replication-offset': getOffset(cluster, node),
      health: getHealth(cluster, node),
    }),
  });
  return cluster
    .listNodes()
    .filter(({ master }) => master === null)
    .map((master) => ({
      map: [
        ['slots', view.getSlots(master).flat()],
        ['nodes', [master, ...view.getReplicas(master)].map(describe)],
      ],
    }));
}

/** Returns a line of `CLUSTER NODES`. */
export function describeNode(cluster: ClusterMode, node: ClusterNode): string {
  const { view, server, nowMs } = cluster;
  const { port } = server.settings;
  const isMyself = node === view.myself;
  const toWallMs = (atMs: number | null): number =>
    atMs === null || atMs === -Infinity ? 0 : Math.round(server.nowMs() - nowMs + atMs);
  const openSlots = [
    ...[...view.migrating].map(([slot, { id }]) => [slot, `[${slot}->-${id}]`] as const),
    ...[...view.importing].map(([slot, { id }]) => [slot, `[${slot}-<-${id}]`] as const),
  ].sort(([a], [b]) => a - b);
  const role = node.master === null ? 'master' : 'slave';
  return [
    node.id,
    `${node.address}:${port}@${port + BUS_PORT_OFFSET}`,
    [...(isMyself ? ['myself'] : []), role, ...HEALTH_FLAGS[node.health]].join(','),
    node.master?.id ?? '-',
    toWallMs(node.pingSentMs),
    toWallMs(node.pongReceivedMs),
    (node.master ?? node).configEpoch,
    node.health === 'ok' || node.pingSentMs === null ? 'connected' : 'disconnected',
    ...view.getSlots(node).map(([first, last]) => (first === last ? first : `${first}-${last}`)),
    ...(isMyself ? openSlots.map(([, text]) => text) : []),
  ].join(' ');
}

export function describeState({ view, detector, bus }: ClusterMode): string {
  const count = (...states: readonly ClusterNode['health'][]): number =>
    countSlots(
      view.voters.flatMap((node) => (states.includes(node.health) ? view.getSlots(node) : [])),
    );
  return Object.entries({
    cluster_state: detector.isClusterUp ? 'ok' : 'fail',
    cluster_slots_assigned: count('ok', 'pfail', 'fail'),
    cluster_slots_ok: count('ok'),
    cluster_slots_pfail: count('pfail'),
    cluster_slots_fail: count('fail'),
    cluster_known_nodes: view.nodes.length,
    cluster_size: view.voters.length,
    cluster_current_epoch: view.currentEpoch,
    cluster_my_epoch: view.myMaster.configEpoch,
    cluster_stats_messages_sent: bus.sent,
    cluster_stats_messages_received: bus.received,
    total_cluster_links_buffer_limit_exceeded: 0,
  })
    .map(([name, value]) => `${name}:${value}\r\n`)
    .join('');
}

function getOffset({ view, replication }: ClusterMode, node: ClusterNode): number {
  return node === view.myself ? replication.offset : node.replicationOffset;
}

function getHealth(cluster: ClusterMode, node: ClusterNode): 'online' | 'loading' | 'fail' {
  if (node.health === 'fail') return 'fail';
  return node.master !== null && getOffset(cluster, node) === 0 ? 'loading' : 'online';
}
