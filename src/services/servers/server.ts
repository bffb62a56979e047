import type { NodeEnv, NodeProgram, NodeId } from '../../sim/engine/env.ts';
import type { SimulatedTcp } from '../../sim/tcp/simulated-tcp.ts';

/** What a server needs is not on this machine; the message names the command that installs it. */
export class NotInstalledError extends Error {
  override readonly name = 'NotInstalledError';
}

/** Runs a program of Node's as this node's. */
type RunProgram = (start: {
  readonly entry: string;
  readonly env: Readonly<Record<string, string>>;
}) => NodeProgram;

/** A server beside the services: makes the program of each of a node's incarnations. */
export type Server = (
  machines: { readonly tcp: SimulatedTcp },
  env: NodeEnv,
  run?: RunProgram,
) => NodeProgram;

/** The nodes of the cluster that this one is a member of: of `etcd2` of three, those of etcd1 to etcd3. */
export function membersOf(env: NodeEnv, count: number): readonly NodeId[] {
  if (count === 1) return [env.id];
  const cluster = env.name.replace(/\d+$/, '');
  const names = new Set(Array.from({ length: count }, (_, at) => `${cluster}${at + 1}`));
  const all = Array.from({ length: env.nodeCount }, (_, id) => id);
  return all.filter((id) => names.has(env.nameOf(id)));
}
