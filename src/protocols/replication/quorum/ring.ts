import type { NodeId } from '../../../sim/engine/env.ts';

/**
 * Returns the key's position on the ring. The hash is easy to predict: `a` maps to the first
 * server, `b` to the second.
 */
function placeOf(key: string, servers: number): number {
  let sum = 0;
  for (const letter of key) sum += letter.codePointAt(0)!;
  return (sum - 'a'.codePointAt(0)! + servers * sum) % servers;
}

/**
 * Returns the key's preference list: all servers in ring order, of which the first N are its
 * replicas (Dynamo §4.3).
 */
export function ringFrom(key: string, servers: readonly NodeId[]): readonly NodeId[] {
  const place = placeOf(key, servers.length);
  return [...servers.slice(place), ...servers.slice(0, place)];
}
