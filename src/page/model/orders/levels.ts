// Overview: Explains the consistency levels on a few register operations. The verdicts come from
// the checkers (`prefix-verdicts.ts`). `find-order.ts` and `find-cycle.ts` only illustrate them,
// with the rules that also check the user's own order.

import { findConsistency, impliedBy, type Call, type Consistency } from '../../../checker/index.ts';
import type { OperationData, RunHead } from '../../../report/html/report-data.ts';

/** Strongest first. */
export const LEVELS = ['linearizable', 'sequential', 'causal'] as const;
export type Level = (typeof LEVELS)[number];

export const RULES: Readonly<Record<Level, string>> = {
  linearizable: 'One order explains all results, and it respects real time.',
  sequential: "One order explains all results, and it respects each client's own order.",
  causal: 'Causes come before their effects. A read may miss a write that it does not depend on.',
};

/** The reason why an operation cannot be the next one in an order. */
export type Objection =
  | { readonly rule: 'real-time' | 'program' | 'overwritten'; readonly other: OperationData }
  | { readonly rule: 'value'; readonly held: unknown }
  | { readonly rule: 'unwritten' | 'undecided' };

/** Applies the next operation of an order, and returns the value of its object. */
export type Replay = (operation: OperationData, call: Call) => Objection | { state: unknown };

export function toConsistency(level: Level): Consistency {
  return findConsistency(level)!;
}

/** Returns the weakest level that the reported violation breaks, or else linearizability. */
export function findReportedLevel({ properties, told }: RunHead): Level {
  const isBroken = (level: Consistency): boolean =>
    [level, ...impliedBy(level)].some((name) => name === properties[told]?.name);
  return LEVELS.findLast((level) => isBroken(toConsistency(level))) ?? 'linearizable';
}
