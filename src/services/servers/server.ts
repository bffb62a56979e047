import type { NodeEnv, NodeProgram, NodeId } from '../../sim/engine/env.ts';
import type { SimulatedTcp } from '../../sim/tcp/simulated-tcp.ts';

/** Thrown when a server's software is not installed. The message includes the install command. */
export class NotInstalledError extends Error {
  override readonly name = 'NotInstalledError';
}

/** Runs a Node.js program on this node. */
type RunProgram = (start: {
  readonly entry: string;
  readonly env: Readonly<Record<string, string>>;
}) => NodeProgram;

/**
 * A simulated server that services can connect to. It creates the program for each incarnation of a
 * node.
 */
export type Server = (
  machines: { readonly tcp: SimulatedTcp },
  env: NodeEnv,
  run?: RunProgram,
) => NodeProgram;

/**
 * Returns the members of this node's cluster. For `etcd2` in a cluster of three, these are etcd1 to
 * etcd3.
 */
export function getClusterMembers(env: NodeEnv, count: number): readonly NodeId[] {
  if (count === 1) return [env.id];
  const cluster = env.name.replace(/\d+$/, '');
  const names = new Set(Array.from({ length: count }, (_, at) => `${cluster}${at + 1}`));
  const all = Array.from({ length: env.nodeCount }, (_, id) => id);
  return all.filter((id) => names.has(env.nameOf(id)));
}
