// Overview: Turns runs into a lesson: pictures, a few key events with a sentence each, and a
// conclusion. A claim's written captions and reason apply only to its unedited runs. Needs no DOM.

import type { Claim } from '../../../search/index.ts';
import { listPictures } from '../../pictures/list-pictures.ts';
import type { LivePicture } from '../../pictures/live-picture.ts';
import { getLanguage, t, translate } from '../../texts/translate.ts';
import {
  findMetric,
  getOriginalName,
  isOriginal,
  type OpenScenario,
} from '../engine/open-scenario.ts';
import { findHorizonUs } from '../reader-faults.ts';
import { createMessagePicture } from '../stage/stage.ts';
import { createViolationEvent, keepLock, listCandidates } from './candidates.ts';
import { conclude } from './conclusion.ts';
import { findDecisiveEvents } from './decisive-events.ts';
import { describeViolation } from './describe-event.ts';
import { createChecklist, type Checklist } from './starters.ts';
import { chooseSteps, type Step } from './steps.ts';
import { listPassed, listViolations, type Violation } from './violations.ts';
import { getLockModel } from '../../pictures/locks/lock-model.ts';
import { listTellingSteps } from '../../model/stated-cause.ts';
import { findCursorAfter, findCursorAt } from '../../model/cursor.ts';

const MAX_REQUIRED_METRICS = 2;
const MAX_EVIDENCE_LINES = 3;

export interface Lesson {
  readonly heading: string;
  /** The sentence below the heading. */
  readonly lead: string;
  /** The displayed names of the metrics and properties that it is about. */
  readonly topics: readonly string[];
  /** The pictures of each run. The lesson opens on the first. */
  readonly pictures: readonly (readonly LivePicture[])[];
  /** The key events, followed by the conclusion. A starter has the moments at which it pauses. */
  readonly steps: readonly Step[];
  readonly checklist: Checklist | null;
  /** The cursor stops here, because the simulator would end the reader's faults next. */
  readonly horizonUs: number;
}

export function createLesson(scenarios: readonly OpenScenario[], claim: Claim | undefined): Lesson {
  const first = scenarios[0]!;
  const language = getLanguage();
  const horizonUs = Math.min(...scenarios.map(findHorizonUs));
  const isSingle = scenarios.length === 1;
  const { title, scenario: name, outcome } = first.run.model.data.head;
  const isFailure =
    claim === undefined && isSingle && outcome === 'failed' && horizonUs === Infinity;
  const failure = isFailure ? listViolations(first.run.model)[0] : undefined;
  const topics = failure === undefined ? listTopics(scenarios, claim) : [failure.name];
  const pictures = createPictures(scenarios, topics, claim, failure);
  const checklist = isSingle ? createChecklist(getOriginalName(first), first, horizonUs) : null;
  const lesson = { topics, pictures, checklist, horizonUs };
  if (checklist !== null)
    return {
      ...lesson,
      heading: checklist.title,
      lead: '',
      steps: listPauses(checklist).map((timeUs) => createStepAt(scenarios, timeUs, [])),
    };
  const steps = listPastSteps(first, failure) ?? listKeySteps(scenarios, claim, lesson);
  const isWhole = !isExcerpt(scenarios, claim);
  const endUs = Math.max(
    steps.at(-1)?.timeUs ?? 0,
    ...scenarios.map((scenario) => (isWhole ? findSettledUs(scenario, topics) : 0)),
  );
  const evidence = (failure?.property.reasons ?? [])
    .slice(0, MAX_EVIDENCE_LINES)
    .map((line) => ({ runs: [0], text: translate(line) }));
  const reason = scenarios.every(isOriginal) ? claim?.reason[language] : undefined;
  return {
    ...lesson,
    // The title of a run that failed would state what the run refutes.
    heading:
      failure === undefined
        ? (claim?.text[language] ?? translate(title || name))
        : describeViolation(failure.property),
    lead: introduce(scenarios, claim),
    steps: [
      ...steps,
      createStepAt(scenarios, Math.min(endUs, horizonUs), [
        ...conclude(scenarios, isWhole ? topics : [], reason),
        ...evidence,
      ]),
    ],
  };
}

/** Returns the picture of a run for a step. A history has no servers, which a caption may name. */
export function choosePicture({ pictures, steps }: Lesson, run: number, stop: number): LivePicture {
  const own = pictures[run]!;
  const lines = steps[stop]?.lines.filter(({ runs }) => runs.includes(run)) ?? [];
  const actors = lines.flatMap(({ nodes = [] }) => nodes).filter((node) => node >= 0);
  const drawsActors = ({ drawn }: LivePicture): boolean =>
    drawn === undefined || actors.every((node) => drawn.includes(node));
  return own.find(drawsActors) ?? own[0]!;
}

function isExcerpt(scenarios: readonly OpenScenario[], claim: Claim | undefined): boolean {
  return claim?.isExcerpt === true && scenarios.every(isOriginal);
}

function createStepAt(
  scenarios: readonly OpenScenario[],
  timeUs: number,
  lines: Step['lines'],
): Step {
  return { timeUs, cursors: scenarios.map(({ run }) => findCursorAt(run.model, timeUs)), lines };
}

/** Without a claim, these are the metrics that the scenarios require. */
function listTopics(scenarios: readonly OpenScenario[], claim: Claim | undefined): string[] {
  if (claim !== undefined)
    return [...(claim.subject.metrics ?? []), ...(claim.subject.properties ?? [])];
  const required = scenarios
    .flatMap(({ run }) => run.model.data.head.figures ?? [])
    .filter(({ isRequired }) => isRequired);
  return [...new Set(required.map(({ name }) => name))].slice(0, MAX_REQUIRED_METRICS);
}

function createPictures(
  scenarios: readonly OpenScenario[],
  topics: readonly string[],
  claim: Claim | undefined,
  failure: Violation | undefined,
): LivePicture[][] {
  const runs = scenarios.map(({ run }) => run);
  const focus = claim?.subject.focus ?? failure?.property.subject;
  const own = runs.some(({ model }) => model.data.head.locks !== undefined)
    ? ['state', 'load']
    : ['load', 'state'];
  const order =
    focus?.kind === 'operations'
      ? ['load', 'history', 'state', 'messages']
      : [...own, 'messages', 'history'];
  // After an edit, a picture follows whatever went wrong.
  const subject = scenarios.every(isOriginal) && focus?.kind !== 'operations' ? focus : undefined;
  return runs.map((run) =>
    [...listPictures({ run, runs, topics, subject }), createMessagePicture(run)].sort(
      (a, b) => order.indexOf(a.kind) - order.indexOf(b.kind),
    ),
  );
}

/** Returns the causal past of a failure, followed by the violation, or null if it has none. */
function listPastSteps(
  { run: { model } }: OpenScenario,
  failure: Violation | undefined,
): Step[] | null {
  const { past } = model.data.head;
  if (failure === undefined || past?.property !== failure.property.name) return null;
  const events = listTellingSteps(past).map(({ timeUs, row, text, nodes }) => ({
    timeUs,
    row,
    text: translate(text),
    nodes: nodes.map((name) => model.names.indexOf(name)),
  }));
  return [...events, createViolationEvent(model, failure)]
    .sort((a, b) => a.timeUs - b.timeUs)
    .map((event) => ({
      timeUs: event.timeUs,
      cursors: [findCursorAfter(model, event)],
      lines: [{ ...event, runs: [0] }],
    }));
}

function listKeySteps(
  scenarios: readonly OpenScenario[],
  claim: Claim | undefined,
  { topics, pictures, horizonUs }: Pick<Lesson, 'topics' | 'pictures' | 'horizonUs'>,
): Step[] {
  const telling =
    claim?.subject.properties === undefined
      ? scenarios.flatMap(({ run }) => listPassed(run.model))
      : topics;
  return chooseSteps(
    scenarios.map(({ run }) => run.model),
    scenarios.map((scenario, run) => {
      const { events } = pictures[run]![0]!;
      const decisive = findDecisiveEvents(scenario, claim?.events ?? [], events);
      if (isExcerpt(scenarios, claim)) return decisive;
      const all = listCandidates(scenario, events, decisive, ({ name }) =>
        telling.includes(name),
      ).filter(({ timeUs }) => timeUs <= horizonUs);
      const focus = isOriginal(scenario) ? claim?.subject.focus : undefined;
      const key = focus?.kind === 'lock' ? focus.key : getLockModel(scenario.run).fixed?.key;
      return key === undefined ? all : keepLock(scenario, all, key);
    }),
  );
}

/** A scenario's own claim is shown only while it is true. A failure in an old link may name a broken assumption. */
function introduce(scenarios: readonly OpenScenario[], claim: Claim | undefined): string {
  if (claim?.refutes !== undefined)
    return t('This corrects the belief that {belief}.', { belief: claim.refutes[getLanguage()] });
  if (claim !== undefined || scenarios.length > 1) return '';
  const scenario = scenarios[0]!;
  const { head } = scenario.run.model.data;
  const isFound = getOriginalName(scenario).endsWith('-failure') && head.outcome === 'failed';
  return isOriginal(scenario) || isFound ? translate(head.claim) : '';
}

/** States and the metrics of a workload are complete at the end of the fault phase. */
function findSettledUs(scenario: OpenScenario, topics: readonly string[]): number {
  const {
    document,
    durationUs,
    run: { model },
  } = scenario;
  const endUs = Math.min(durationUs - 1, model.endUs);
  if (findHorizonUs(scenario) < Infinity) return endUs;
  const isMeasured = topics.some((name) => findMetric(scenario, name) !== undefined);
  if (listViolations(model).length > 0 && !isMeasured) return 0;
  if (document.nemesis !== undefined) return model.endUs;
  if (document.require?.states !== undefined) return endUs;
  if (document.workload === undefined && !isMeasured) return 0;
  const sent = model.data.head.operations.filter(({ invokeUs }) => invokeUs! < durationUs);
  return Math.min(
    endUs,
    sent.reduce((lastUs, { completeUs }) => Math.max(lastUs, completeUs ?? 0), 0),
  );
}

/** A starter pauses where the reader has to act, and at its goal. */
function listPauses({ tasks, doneUs }: Checklist): number[] {
  return doneUs.filter(
    (timeUs, index) =>
      timeUs < Infinity && (index === tasks.length - 1 || tasks[index + 1]!.act !== undefined),
  );
}
