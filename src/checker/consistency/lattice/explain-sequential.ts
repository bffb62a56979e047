import type { History } from '../../../history/history.ts';
import { because, fact, type Anomaly, type Fact } from '../../verdict/fact.ts';
import { explainViolation } from '../../explain/explain-violation.ts';
import type { Specification } from '../../models/specification.ts';
import { clientName } from '../../explain/operation-text.ts';
import type { SequentialCore } from '../sequential/sequential-core.ts';

/** Reasons by real time, which does not bind here, and what closes a list of them. */
const OF_REAL_TIME: readonly (string | undefined)[] = [
  'ended first',
  'all tried',
  'impossible alone',
  'minimal',
  'not minimal',
];

/** In a longer list nobody follows the lines. */
const MOST_ORDERED = 12;

/** What a core shows under sequential consistency: the same facts, ordered by what each client did first. */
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
  const own = (all.length > MOST_ORDERED ? [] : all).flatMap((index, at): Fact[] => {
    const op = history.operation(index);
    const next = all.slice(at + 1).find((other) => history.operation(other).process === op.process);
    return next === undefined
      ? []
      : [
          because(
            'program',
            fact`#${index} comes before #${next}: ${clientName(op)} did it earlier.`,
          ),
        ];
  });
  const tried = because(
    'all tried',
    fact`No order that keeps the order of each client explains them, whatever became of the others.`,
  );
  return {
    anomaly,
    reasons: [...own, ...reasons.filter(({ kind }) => !OF_REAL_TIME.includes(kind)), tried],
    context,
  };
}
