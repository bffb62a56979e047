import {
  hasSlots,
  type ClusterLayout,
  type FaultAction,
  type TargetSelector,
} from '../../sim/index.ts';
import { suggest, type Path } from '../../util/index.ts';
import type { Problems } from '../spec/problems.ts';
import type { FaultEntry } from '../spec/schema.ts';

const ROLE_TARGET = /^(primary|replicas) of ([^\s/]+)(?:\/(.+))?$/;

const ADD_NODES =
  'give a server several nodes: `replicas` for Redis and PostgreSQL, `members` for MongoDB, `brokers` for Kafka';

/** Parses a target such as `primary of db`. Returns null for any other kind of target. */
export function parseClusterTarget(text: string): TargetSelector | null {
  const [, role, service, shard] = ROLE_TARGET.exec(text) ?? [];
  if (service === undefined) return null;
  return { kind: role as 'primary' | 'replicas', service, ...(shard !== undefined && { shard }) };
}

export function formatClusterTarget({
  kind,
  service,
  shard,
}: Extract<TargetSelector, { readonly service: string }>): string {
  return `${kind} of ${service}${shard === undefined ? '' : `/${shard}`}`;
}

/** Reports a `primary of` or `replicas of` target that can never match a node. */
export function checkClusterTarget(
  target: TargetSelector,
  clusters: readonly ClusterLayout[],
  problems: Problems,
  path: Path,
): void {
  if (target.kind !== 'primary' && target.kind !== 'replicas') return;
  const { service, shard } = target;
  const cluster = clusters.find(({ name }) => name === service);
  const names = clusters.map(({ name }) => name);
  if (cluster === undefined)
    problems.add(
      path,
      `"${service}" is not a replicated server`,
      names.length === 0 ? ADD_NODES : suggest(service, names),
    );
  else if (shard !== undefined && !cluster.isSharded)
    problems.add(
      path,
      `${service} has one primary for all its data`,
      `write ${target.kind} of ${service}`,
    );
}

/** In a `failover` or `move-slot`, the name of a replicated server stands for its primary. */
export function expandClusterTarget(
  entry: FaultEntry,
  clusters: readonly ClusterLayout[],
): FaultEntry {
  const { kind, target } = entry;
  if (!['failover', 'move-slot'].includes(kind) || typeof target !== 'string') return entry;
  const isCluster = clusters.some(({ name }) => name === target.split('/')[0]);
  return isCluster ? { ...entry, target: `primary of ${target}` } : entry;
}

export function checkFailover(
  action: FaultAction,
  clusters: readonly ClusterLayout[],
  problems: Problems,
  path: Path,
): void {
  if (action.kind !== 'failover') return;
  const { target } = action;
  const names = clusters.filter(({ canFailOver }) => canFailOver).map(({ name }) => name);
  if (target.kind !== 'primary')
    problems.add(
      [...path, 'target'],
      'the target of a failover is the name of a replicated server',
      names.length === 0 ? ADD_NODES : `choose from ${names.join(', ')}`,
    );
  else if (clusters.some(({ name, canFailOver }) => name === target.service && !canFailOver))
    problems.add(
      [...path, 'target'],
      `${target.service} has no planned failover, or no replica to promote`,
      `use kind: stop with target: primary of ${target.service}`,
    );
}

export function checkSlotMove(
  action: FaultAction,
  clusters: readonly ClusterLayout[],
  problems: Problems,
  path: Path,
): void {
  if (action.kind !== 'move-slot') return;
  const names = clusters.filter(hasSlots).map(({ name }) => name);
  if (action.target.kind !== 'primary' || !names.includes(action.target.service))
    problems.add(
      [...path, 'target'],
      'the target of a move-slot fault is the name of a Redis Cluster',
      names.length === 0
        ? 'give a Redis server the option `cluster: 3`'
        : `choose from ${names.join(', ')}`,
    );
}
