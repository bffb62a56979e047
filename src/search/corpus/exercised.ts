// Decides whether a run without the violation could have shown it.

import { COVERAGE, type RunResult } from '../../scenario/index.ts';
import type { Expectation } from './entry.ts';
import type { EntryRun } from './entry-runs.ts';

/** Returns why the run has no verdict on a property of the entry, or null. */
export function findUndecidedReason(
  property: string,
  { isDeclared, violations }: Expectation,
  { properties }: RunResult,
): string | null {
  const found = properties.find(({ name }) => name === property);
  if (found === undefined)
    return `The run no longer checks ${property}. Restore the check, or remove the entry`;
  if (found.declared === 'violated' && violations !== null && isDeclared !== true)
    return `The scenario now declares that ${property} is violated. Remove that declaration, or the entry`;
  if (found.notJudged !== undefined)
    return `${property} was ${found.excused === true ? 'excused' : 'skipped'}: ${found.notJudged}`;
  return found.verdict === 'holds' || found.verdict === 'violated'
    ? null
    : `${property} was not decided: ${found.sentence}`;
}

/** Returns why the saved or the original run cannot count as passed, whatever other runs show. */
export function findUncheckedReason(
  recorded: Expectation,
  { kind, result }: EntryRun,
): string | null {
  // An experiment that could not be carried out is stale.
  if (result.experiment !== undefined) return null;
  const undecided = result.properties.find(
    ({ verdict, cutShort }) => verdict === 'inconclusive' && cutShort !== true,
  );
  if (undecided !== undefined)
    return `${undecided.name} is inconclusive in the ${kind} run: ${undecided.sentence}`;
  const found = result.properties.find(({ name }) => name === recorded.property);
  const isWaived = found === undefined || found.excused === true || found.declared === 'violated';
  return kind === 'saved' && isWaived
    ? findUndecidedReason(recorded.property, recorded, result)
    : null;
}

/** Returns why the run no longer disturbs the system as the recorded one did, or null. */
export function findStaleReason(
  recorded: Expectation,
  { result, hasSavedFaults }: EntryRun,
): string | null {
  // The experiment names its requests and calls, so it does not matter which replica it hits.
  if (result.experiment !== undefined)
    return result.experiment.isCovered ? null : 'The experiment can no longer be carried out';
  if (recorded.operations > 0 && result.history.length === 0)
    return 'clients no longer send any request';
  const coverage = result.properties.find(({ name }) => name === COVERAGE);
  // Routes are compared over all runs, because a fault may fail the only request of one.
  if (
    recorded.original !== undefined &&
    recorded.routes === undefined &&
    coverage?.verdict === 'vacuous'
  )
    return coverage.sentence.replace(/\.$/, '');
  if (!hasSavedFaults)
    return !recorded.faults.some(({ bit }) => bit) || result.faults.some(({ effect }) => effect > 0)
      ? null
      : 'no fault has an effect';
  for (const { id, targets, bit } of recorded.faults) {
    const fault = result.faults.find((one) => one.id === id);
    if (fault === undefined || fault.state === 'waiting') return `${id} no longer starts`;
    if (fault.targets.join() !== targets.join())
      return `${id} now hits ${fault.targets.join(', ') || 'no node'} instead of ${targets.join(', ')}`;
    if (bit && fault.effect === 0) return `${id} no longer has an effect`;
  }
  return null;
}
