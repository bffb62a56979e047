import type { World } from '../run/world.ts';

/** Why nobody looked whether this invariant holds: the run has no such phase, or the scenario leaves it out; null: it was judged. */
export function whyNotAsked(
  { monitor, scenario, core }: Pick<World, 'monitor' | 'scenario' | 'core'>,
  invariant: string,
): string | null {
  const { protocol, livenessUs, idleUs, config } = scenario;
  if (monitor === null) return 'nobody watched the nodes from inside';
  const from = protocol.invariants.find(({ name }) => name === invariant)?.from;
  if (from !== undefined) {
    if (livenessUs === null) return 'it speaks of the time after the heal, and liveness is none';
    if (core !== null) return 'it speaks of a healed cluster, and a part of this one stays broken';
    if (from === 'idle' && idleUs === 0)
      return 'it speaks of a time in which nobody asks for anything: add idle: 5s';
  }
  const all = protocol.unasked?.(config, monitor) ?? [];
  return all.find(({ property }) => property === invariant)?.reason ?? null;
}
