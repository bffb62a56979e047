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

/** What judging came to, as plain data: the same for a scenario's run, one's own nodes, and a history from anywhere. */
export interface Judged {
  readonly outcome: RunOutcome;
  readonly properties: readonly PropertyResult[];
}

/**
 * Judges whatever has happened. `options` say what the history is of, as for `check`; a run of a scenario knows it, and of one's
 * own nodes the history is judged only when they are given.
 * @throws CheckError when the history does not fit the model.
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

/** A workload with rules of its own is judged under its name, all else under that of the consistency. */
function judgeHistory(history: History, options?: CheckOptions): PropertyResult {
  const verdict = check(history, options);
  const name = verdict.consistency === 'invariant' ? verdict.model : verdict.consistency;
  return propertyOf(name, unanswered(history) ?? judgementOf(verdict));
}

/** What people's own nodes were watched for: exceptions, and whatever must always be true. */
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
