// Chooses the picture that a report opens on, and its steps.

import { formatOrigin, listOrigins } from '../../report/text/source-lines.ts';
import { factText } from '../../util/index.ts';
import type { OpenRun } from '../app/open-run.ts';
import { listPictures } from '../pictures/list-pictures.ts';
import type { LivePicture, PictureEvent } from '../pictures/live-picture.ts';
import { findRowAt } from './moment.ts';
import type { RunModel } from './run-model.ts';
import { findViolation, listTellingSteps } from './stated-cause.ts';

export interface OpeningStep {
  readonly kind: 'event' | 'fault' | 'violation';
  readonly row: number;
  readonly timeUs: number;
  readonly text: string;
  readonly nodes: readonly string[];
  /** 0 for the step that says most about the violation. */
  readonly rank?: number;
  /** Set on the step in which the run went wrong. */
  readonly isDeciding?: true;
  readonly isRequired?: boolean;
}

export interface Opening {
  readonly picture: LivePicture | undefined;
  readonly steps: readonly OpeningStep[];
  /** The step at which a single frame opens. By default, the last one. */
  readonly first?: OpeningStep;
}

/** Returns null if the run opens on a story, or has neither a picture nor a causal past. */
export function chooseOpening(run: OpenRun): Opening | null {
  const { model } = run;
  const { story, experiment, past, violationRow } = model.data.head;
  if ((story ?? experiment) !== undefined || model.count === 0) return null;
  const picture = choosePicture(run);
  if (picture === undefined && past === undefined) return null;
  const steps = listSteps(model, picture);
  const violation = findViolation(model.data.head);
  if (violation === undefined) return { picture, steps };
  const { sentence: text, nodes = [] } = violation;
  // A liveness violation has no event of its own.
  const row = violationRow < 0 ? model.count - 1 : violationRow;
  const timeUs = violationRow < 0 ? model.endUs : model.timeUs(row);
  const verdict: OpeningStep = { kind: 'violation', row, timeUs, text, nodes };
  const causes = steps.filter((step) => step.timeUs <= timeUs);
  // A causal past has no consequences, and nothing that lacks a trace row, such as an expiry.
  const extras = (picture?.events ?? []).filter(
    (event) =>
      event.isEssential === true &&
      (event.timeUs > timeUs ||
        (event.row === undefined && causes.every((step) => step.timeUs !== event.timeUs))),
  );
  const all = [...causes, ...extras.map((event) => toStep(model, event)), verdict].sort(
    (a, b) => a.timeUs - b.timeUs,
  );
  // Charts are drawn only up to their step.
  return { picture, steps: all, ...(picture?.kind !== 'load' && { first: verdict }) };
}

function choosePicture(run: OpenRun): LivePicture | undefined {
  const { load, locks, violationRow } = run.model.data.head;
  const pictures = listPictures({ run, runs: [run], topics: [] });
  const [state, charts] = ['state', 'load'].map((kind) =>
    pictures.find((picture) => picture.kind === kind),
  );
  // A capacity alone does not make load the subject of a run that broke a protocol's rule.
  const isAboutLoad = locks === undefined && (violationRow < 0 || load?.isOpenLoop === true);
  return isAboutLoad ? (charts ?? state) : (state ?? charts);
}

function listSteps(model: RunModel, picture: LivePicture | undefined): OpeningStep[] {
  const { past, bank, namesNodes: isBuiltIn } = model.data.head;
  const steps = isBuiltIn === true ? listTellingSteps(past) : (past?.steps ?? []);
  if (steps.length > 0 || picture === undefined)
    return steps.map((step) => ({
      ...step,
      kind: step.kind === 'fault' ? 'fault' : 'event',
      text: [factText(step.text), ...listOrigins(step).map((one) => `(${formatOrigin(one)})`)].join(
        ' ',
      ),
    }));
  const events = picture.figure?.listEvents() ?? picture.events;
  // A short sequence diagram is complete only at the end.
  const needsEnd =
    bank !== undefined &&
    findViolation(model.data.head) === undefined &&
    picture.kind === 'state' &&
    events.every(({ kind }) => kind !== 'transaction-totals');
  const end: PictureEvent = { kind: 'end', timeUs: model.endUs, text: 'End of the run' };
  return (needsEnd ? [...events, end] : events).map((event) => toStep(model, event));
}

function toStep(model: RunModel, { timeUs, text, row }: PictureEvent): OpeningStep {
  return { kind: 'event', row: row ?? findRowAt(model, timeUs), timeUs, text, nodes: [] };
}

/** Groups the steps into panels. A fault shares the panel of the next step, as do the steps of one event. */
export function groupIntoPanels(
  { lastRowOfEvent }: RunModel,
  steps: readonly OpeningStep[],
): OpeningStep[][] {
  const panels: OpeningStep[][] = [];
  for (const step of steps) {
    const last = panels.at(-1)?.at(-1);
    if (
      last !== undefined &&
      (last.kind === 'fault' || lastRowOfEvent[last.row] === lastRowOfEvent[step.row])
    )
      panels.at(-1)!.push(step);
    else panels.push([step]);
  }
  return panels;
}
