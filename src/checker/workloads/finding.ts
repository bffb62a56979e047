import type { Operation } from '../../history/history.ts';
import { fact, factOf, tell, type Fact, type Sentence } from '../verdict/fact.ts';
import { REAL_TIME, type Step } from './order-graph.ts';
import { idOf } from './words.ts';
import type { Finding } from './workload.ts';

/**
 * Creates a finding. `operations` are the indices of the few operations that show the violation.
 */
export function finding(
  kind: string,
  operations: readonly number[],
  sentence: Sentence,
  because: readonly Sentence[] = [],
): Finding {
  return { kind, operations, ...tell({ ...factOf(sentence), kind }, because.map(factOf)) };
}

/** The distinct indices of the operations, in ascending order. */
export const indicesOf = (operations: readonly (Operation | undefined)[]): number[] =>
  [...new Set(operations.flatMap((op) => op?.index ?? []))].sort((a, b) => a - b);

/** Describes each edge of a cycle in one sentence. */
export function describeCycle<Reason>(
  cycle: readonly Step<Reason>[],
  describe: (from: Operation, to: Operation, reason: Reason) => Fact,
): Fact[] {
  return cycle.map(({ from, to, reason }) =>
    reason === REAL_TIME
      ? fact`${idOf(from)} completed before ${idOf(to)} started.`
      : describe(from, to, reason),
  );
}
