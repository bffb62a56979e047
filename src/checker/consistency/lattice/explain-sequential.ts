import { precedesInClient, type History } from '../../../history/index.ts';
import { because, fact, type Anomaly, type Fact } from '../../verdict/fact.ts';
import { explainViolation } from '../../explain/explain-violation.ts';
import type { Specification } from '../../models/specification.ts';
import { formatClient } from '../../explain/operation-text.ts';
import type { SequentialCore } from '../sequential/sequential-core.ts';

/**
 * Kinds of reasons to drop from a linearizability explanation: real-time order, which sequential
 * consistency ignores, and the closing remarks.
 */
const DROPPED_REASON_KINDS: readonly (string | undefined)[] = [
  'ended first',
  'all tried',
  'impossible alone',
  'minimal',
  'not minimal',
];

/**
 * Program order is listed for at most this many operations, because a longer list is unreadable.
 */
const MAX_ORDERED = 12;

/**
 * Explains a violation of sequential consistency. It reuses the linearizability explanation, with
 * program order in place of real-time order.
 */
export function explainSequential(
  history: History,
  { operations, minimal }: SequentialCore,
  model: string | Specification,
): {
  readonly anomaly: Anomaly;
  readonly reasons: readonly Fact[];
  readonly context: readonly number[];
} {
  const { anomaly, reasons, context } = explainViolation(history, operations, model, minimal);
  const all = [...operations, ...context].sort((a, b) => a - b);
  const { columns } = history;
  const programOrder = (all.length > MAX_ORDERED ? [] : all).flatMap((index, at): Fact[] => {
    const op = history.operation(index);
    const past = all.slice(0, at).filter((earlier) => precedesInClient(columns, earlier, index));
    return past
      .filter((earlier) => !precedesInClient(columns, earlier, past.at(-1)!))
      .map((previous) =>
        because(
          'program',
          fact`#${previous} comes before #${index}: ${formatClient(op)} issued them in this order.`,
        ),
      );
  });
  const tried = because(
    'all tried',
    fact`No order that respects each client's program order explains these results, with or without each other operation that did not fail.`,
  );
  return {
    anomaly,
    reasons: [
      ...programOrder,
      ...reasons.filter(({ kind }) => !DROPPED_REASON_KINDS.includes(kind)),
      tried,
    ],
    context,
  };
}
