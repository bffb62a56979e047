import { check } from '../../checker/check.ts';
import type { CheckOptions } from '../../checker/check-options.ts';
import { History } from '../../history/history.ts';
import { fact, tell } from '../../checker/verdict/fact.ts';
import { createLimitProperty } from './judge-limits.ts';
import { judgeExceptions, judgementOf, propertyOf, unanswered } from './judgement.ts';
import { NO_EXCEPTIONS } from './property-names.ts';
import {
  outcomeOf,
  type PropertyResult,
  type RunOutcome,
  type RunResult,
} from '../run/run-result.ts';
import type { SimulatedRun } from '../run/simulate.ts';

/** The result of `evaluate()`: the overall outcome and the verdict on each property. */
export interface Judged {
  readonly outcome: RunOutcome;
  readonly properties: readonly PropertyResult[];
}

/**
 * Returns the verdicts on a run or a history as plain data.
 * @param options The options of `check()`. A scenario run does not need them. The history of a
 * `simulate()` run is checked only if they are given.
 * @throws CheckError if the history does not fit the model.
 *
 * @example
 * const { outcome, properties } = evaluate(simulate({ nodes }), { model: 'kv' });
 * const violations = properties.filter(({ verdict }) => verdict === 'violated');
 */
export function judge(what: RunResult | SimulatedRun | History, options?: CheckOptions): Judged {
  const properties = propertiesOf(what, options);
  return { outcome: outcomeOf(properties), properties };
}

function propertiesOf(
  what: RunResult | SimulatedRun | History,
  options?: CheckOptions,
): readonly PropertyResult[] {
  if (what instanceof History) return [judgeHistory(what, options)];
  if ('properties' in what) return what.properties;
  return [
    ...(what.unsupported.length === 0 ? [] : [createLimitProperty(what.unsupported, null)]),
    ...judgeNodes(what),
    ...(options === undefined ? [] : [judgeHistory(what.history, options)]),
  ];
}

/**
 * The property is named after the workload if that has its own invariants, and otherwise after the
 * consistency level.
 */
function judgeHistory(history: History, options?: CheckOptions): PropertyResult {
  const verdict = check(history, options);
  const name = verdict.consistency === 'invariant' ? verdict.model : verdict.consistency;
  return propertyOf(name, unanswered(history) ?? judgementOf(verdict));
}

/** Returns the verdicts on user-defined nodes: their rules, and whether one of them threw. */
export function judgeNodes({ nodes, always, broken, failures }: SimulatedRun): PropertyResult[] {
  return [
    ...always.map((name) =>
      propertyOf(
        name,
        broken?.name === name
          ? {
              verdict: 'violated',
              ...tell({ ...fact`${broken.sentence}`, kind: name }),
              event: broken.event,
            }
          : { verdict: 'holds' },
      ),
    ),
    propertyOf(
      NO_EXCEPTIONS,
      judgeExceptions(failures, (node) => nodes[node]!),
    ),
  ];
}
