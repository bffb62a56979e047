import { check, fact, renderViolation, type CheckOptions } from '../../checker/index.ts';
import { History } from '../../history/index.ts';
import { createLimitProperty } from '../checks/simulator-limits.ts';
import {
  toCheckResult,
  createProperty,
  cutShort,
  reportNoSuccess,
} from '../checks/check-result.ts';
import { checkExceptions } from '../checks/exceptions.ts';
import { NO_EXCEPTIONS } from '../model/property-names.ts';
import {
  getOutcome,
  type PropertyResult,
  type RunOutcome,
  type RunResult,
} from '../run/run-result.ts';
import type { SimulatedRun } from './simulate.ts';

/** The result of `evaluate()`: the overall outcome and the verdict on each property. */
export interface Evaluation {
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
export function evaluate(
  subject: RunResult | SimulatedRun | History,
  options?: CheckOptions,
): Evaluation {
  const properties = listProperties(subject, options);
  return { outcome: getOutcome(properties), properties };
}

function listProperties(
  subject: RunResult | SimulatedRun | History,
  options?: CheckOptions,
): readonly PropertyResult[] {
  if (subject instanceof History) return [checkHistory(subject, options)];
  if ('properties' in subject) return subject.properties;
  const stopped = subject.otherVerdicts?.find((one) => one.cutShort);
  return [
    ...(subject.unsupported.length === 0 ? [] : [createLimitProperty(subject.unsupported, null)]),
    ...checkNodes(subject),
    ...(options === undefined ? [] : [checkHistory(subject.history, options)]),
  ].map((one) =>
    stopped !== undefined && (one.verdict === 'holds' || one.verdict === 'vacuous')
      ? createProperty(one.name, cutShort(stopped.sentence))
      : one,
  );
}

/**
 * The property is named after the workload if that has its own invariants, and otherwise after the
 * consistency level.
 */
function checkHistory(history: History, options?: CheckOptions): PropertyResult {
  const verdict = check(history, options);
  const name = verdict.consistency === 'invariant' ? verdict.model : verdict.consistency;
  return createProperty(name, reportNoSuccess(history) ?? toCheckResult(verdict));
}

/** Returns the verdicts on user-defined nodes: their rules, and whether one of them threw. */
export function checkNodes(run: SimulatedRun): PropertyResult[] {
  const { nodes, always, broken, failures, otherVerdicts = [] } = run;
  return [
    ...always.map((name) =>
      createProperty(
        name,
        broken?.name === name
          ? {
              verdict: 'violated',
              ...renderViolation({ ...fact`${broken.sentence}`, kind: name }),
              event: broken.event,
            }
          : (otherVerdicts.find((one) => one.name === name) ?? { verdict: 'holds' }),
      ),
    ),
    createProperty(
      NO_EXCEPTIONS,
      checkExceptions(failures, (node) => nodes[node]!),
    ),
  ];
}
