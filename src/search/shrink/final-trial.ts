import {
  isFailure,
  resolvePropertyName,
  writeDuration,
  type RunResult,
} from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { withLongerDuration } from './passes.ts';
import type { Trial, Trials } from './trials.ts';

/** Runs the form in which a document is saved. If no time is left, returns the best trial so far. */
export function runFinalTrial(document: ScenarioDocument, trials: Trials): Trial {
  const last = trials.run(toSavedForm(document, trials.seed));
  return last === null ? trials.best : makePassable(withoutUnmetExpectations(last, trials), trials);
}

/** The events that a run may gain, so that the correct code passes it. */
const MAX_ADDED_EVENTS = 40;

/** A run that ends at its violation would be "not exercised" after a fix, so it gets an ending. */
function makePassable(trial: Trial, trials: Trials): Trial {
  const { bug } = trials;
  if (bug.hasCorrectCode && bug.passesWithCorrectCode(trial.document))
    return addSpareTime(trial, trials);
  const maxEvents = trial.result.events + (bug.hasCorrectCode ? MAX_ADDED_EVENTS : 0);
  for (const candidate of listEndings(trial, trials)) {
    const longer = trials.run(candidate);
    if (longer === null || longer.result.events > maxEvents || !bug.isShownBy(longer)) continue;
    if (!bug.hasCorrectCode || bug.passesWithCorrectCode(candidate)) return longer;
  }
  return trial;
}

/** With this much time left, the run still reaches its violation after a small delay in the code. */
const SPARE_US = 100_000;

function addSpareTime(trial: Trial, trials: Trials): Trial {
  const { document, result } = trial;
  const durationUs = (Math.ceil(result.virtualUs / SPARE_US) + 1) * SPARE_US;
  if (
    !result.world.isStoppedByViolation ||
    document.liveness !== 'none' ||
    durationUs <= result.scenario.durationUs
  )
    return trial;
  const longer = trials.run({ ...document, duration: writeDuration(durationUs) });
  return longer?.result.hash === result.hash && trials.bug.passesWithCorrectCode(longer.document)
    ? longer
    : trial;
}

/**
 * Gives the operations time to finish. Where none can succeed, the scenario instead requires one of
 * the last messages before the violation, which shows that the correct code got as far.
 */
function* listEndings({ document, failure }: Trial, trials: Trials): Generator<ScenarioDocument> {
  yield withLongerDuration(document);
  if (!trials.bug.hasCorrectCode) return;
  const declared = Object.entries(document.properties ?? {}).filter(
    ([name, verdict]) => verdict !== 'holds' || name === failure?.property,
  );
  const base = removeEmptySections({ ...document, properties: Object.fromEntries(declared) });
  const sent = trials.recordMessages(document)?.world.network.sentMessages ?? [];
  const messages = [...new Set(sent.map(({ type }) => type).reverse())].map((message) => ({
    message,
  }));
  // A single server sends nothing.
  const events = messages.length > 0 ? messages : trials.runSubject.marks.map((mark) => ({ mark }));
  for (const event of events) {
    const requiring = { ...base, require: { events: [event] } };
    yield* [
      requiring,
      withLongerDuration(requiring),
      { ...requiring, liveness: trials.bug.liveness },
    ];
  }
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
