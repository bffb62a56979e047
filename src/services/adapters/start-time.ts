import { IncarnationEnv, type ContextKey, type NodeEnv } from '../../sim/index.ts';

const TAKEN_MS: ContextKey<Set<number>> = Symbol('start times');

/**
 * Lets a few milliseconds pass before a server's code runs, so that no two processes read the same
 * time at their start, from which they may seed their timeouts. Messages wait meanwhile.
 */
export function staggerStart(env: NodeEnv, servers: number): void {
  const host = IncarnationEnv.hostOf(env);
  const taken = host.simulation.context.getOrCreate(TAKEN_MS, () => new Set<number>());
  const nowMs = Math.floor(host.nowUs / 1_000);
  let delayMs = env.random('start').below(servers);
  while (taken.has(nowMs + delayMs)) delayMs += 1;
  taken.add(nowMs + delayMs);
  host.compute(delayMs * 1_000);
}
