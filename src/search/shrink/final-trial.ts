import { isFailure, resolvePropertyName, type RunResult } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { withLongerDuration } from './passes.ts';
import type { Trial, Trials } from './trials.ts';

/** Runs the form in which a document is saved. If no time is left, returns the best trial so far. */
export function runFinalTrial(document: ScenarioDocument, trials: Trials): Trial {
  const last = trials.run(toSavedForm(document, trials.seed));
  return last === null ? trials.best : makePassable(withoutUnmetExpectations(last, trials), trials);
}

/**
 * A run that ends at its violation would be "not exercised" after a fix. It gets time to finish its
 * operations, or else requires the last kind of message that it sent, if correct code sends it too.
 */
function makePassable(trial: Trial, trials: Trials): Trial {
  const { document, result } = trial;
  const { bug } = trials;
  if (bug.hasCorrectCode && bug.passesWithCorrectCode(document)) return trial;
  const sent = bug.hasCorrectCode
    ? trials.recordMessages(document)?.world.network.sentMessages
    : [];
  const requiring = [...new Set(sent?.map(({ type }) => type).reverse())].map(
    (type): ScenarioDocument => ({ ...document, require: { events: [{ message: type }] } }),
  );
  for (const candidate of [withLongerDuration(document), ...requiring]) {
    const same = trials.run(candidate);
    if (same?.result.events !== result.events || !bug.isShownBy(same)) continue;
    if (!bug.hasCorrectCode || bug.passesWithCorrectCode(candidate)) return same;
  }
  return trial;
}

export function toSavedForm(document: ScenarioDocument, seed: string): ScenarioDocument {
  return removeEmptySections({ ...document, seed });
}

export function withoutUnmetExpectations(trial: Trial, trials: Trials): Trial {
  const corrected = dropUnmetExpectations(trial.document, trial.result);
  return corrected === trial.document ? trial : (trials.run(corrected) ?? trial);
}

/**
 * Removes expected violations that no longer occur, because each would fail the shrunk scenario.
 */
function dropUnmetExpectations(
  document: ScenarioDocument,
  { properties }: RunResult,
): ScenarioDocument {
  const gone = new Set(
    properties
      .filter((one) => one.declared === 'violated' && isFailure(one))
      .map(({ name }) => name),
  );
  if (gone.size === 0) return document;
  const remaining = Object.entries(document.properties ?? {}).filter(
    ([name]) => !gone.has(name) && !gone.has(resolvePropertyName(name)),
  );
  return removeEmptySections({ ...document, properties: Object.fromEntries(remaining) });
}

/** Removes empty sections. */
function removeEmptySections(document: ScenarioDocument): ScenarioDocument {
  const entries = Object.entries(document as Record<string, unknown>).filter(
    ([, value]) =>
      !(typeof value === 'object' && value !== null && Object.keys(value).length === 0),
  );
  return Object.fromEntries(entries) as unknown as ScenarioDocument;
}
