import type { NodeEnv, NodeId } from '../../sim/engine/env.ts';

/** The nodes of the cluster that this one is a member of: of `etcd2` of three, those of etcd1 to etcd3. */
export function membersOf(env: NodeEnv, count: number): readonly NodeId[] {
  if (count === 1) return [env.id];
  const cluster = env.name.replace(/\d+$/, '');
  const names = new Set(Array.from({ length: count }, (_, at) => `${cluster}${at + 1}`));
  const all = Array.from({ length: env.nodeCount }, (_, id) => id);
  return all.filter((id) => names.has(env.nameOf(id)));
}
