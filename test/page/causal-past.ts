import type { RunModel } from '../../src/page/model/run-model.ts';

/**
 * A naive reference implementation: all rows that are reachable through causes and earlier rows on
 * the same node.
 */
export function findCausalPast(run: RunModel, row: number): Set<number> {
  const found = new Set<number>();
  const waiting = [row];
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    if (at < 0 || found.has(at)) continue;
    found.add(at);
    waiting.push(run.data.rows.cause[at]!, run.previous[at]!);
  }
  return found;
}
