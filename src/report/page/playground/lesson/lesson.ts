// Overview: Turns runs into a lesson: pictures, a few key events with a sentence each, and a
// conclusion. Everything is derived from the runs, so it stays true after an edit. Needs no DOM.

import type { Claim } from '../../../html/playground-data.ts';
import { translate } from '../../texts/translate.ts';
import { findHorizonUs } from '../reader-faults.ts';
import type { OpenScenario } from '../engine/open-scenario.ts';
import { listPictures } from '../../pictures/list-pictures.ts';
import type { LivePicture } from '../../pictures/live-picture.ts';
import { createMessagePicture } from '../stage/stage.ts';
import { listCandidates, listReaderResults } from './candidates.ts';
import { conclude } from './conclusion.ts';
import { createChecklist, type Checklist } from './starters.ts';
import { chooseSteps, type Step } from './steps.ts';
import { findMetric, isAboutHistory, listTopics } from './topics.ts';
import { listPassed, listViolations } from './violations.ts';

export interface Lesson {
  readonly heading: string;
  /** The sentence below the heading of a single run. */
  readonly lead: string;
  readonly topics: readonly string[];
  /** The pictures of each run. The lesson opens on the first. */
  readonly pictures: readonly (readonly LivePicture[])[];
  /** The key events, followed by the conclusion. A starter has the moments at which it pauses. */
  readonly steps: readonly Step[];
  readonly checklist: Checklist | null;
  /** The cursor stops here, because the simulator would end the reader's faults next. */
  readonly horizonUs: number;
}

/** Returns the name of the scenario before any edit. */
export function getOriginalName({ document }: OpenScenario): string {
  return document.name.replace(/-edited$/, '');
}

export function createLesson(scenarios: readonly OpenScenario[], claim: Claim | undefined): Lesson {
  const quotes = claim?.quotes ?? [];
  const topics = listTopics(scenarios, quotes);
  const runs = scenarios.map(({ run }) => run);
  const own = runs.some(({ model }) => model.data.head.locks !== undefined)
    ? ['state', 'load']
    : ['load', 'state'];
  const order = isAboutHistory(scenarios, quotes)
    ? ['load', 'history', 'state', 'messages']
    : [...own, 'messages', 'history'];
  const pictures = runs.map((run) =>
    [...listPictures({ run, runs, topics }), createMessagePicture(run)].sort(
      (a, b) => order.indexOf(a.kind) - order.indexOf(b.kind),
    ),
  );
  const horizonUs = Math.min(...scenarios.map(findHorizonUs));
  const checklist =
    runs.length === 1 ? createChecklist(getOriginalName(scenarios[0]!), runs[0]!, horizonUs) : null;
  const lesson = {
    heading: checklist?.title ?? claim?.text ?? nameRun(scenarios[0]!, horizonUs),
    lead: checklist === null && claim === undefined ? introduce(scenarios[0]!) : '',
    topics,
    pictures,
    checklist,
    horizonUs,
  };
  if (checklist !== null) return { ...lesson, steps: listPauses(checklist) };
  const passed = runs.flatMap(({ model }) => listPassed(model));
  const candidates = runs.map(({ model }, run) =>
    listCandidates(
      model,
      [...pictures[run]![0]!.events, ...listReaderResults(scenarios[run]!)],
      quotes,
      (violation) => passed.includes(violation.name),
    ).filter(({ timeUs }) => timeUs <= horizonUs),
  );
  const steps = chooseSteps(
    candidates,
    runs.flatMap(({ model }) => model.names),
  );
  const timeUs = Math.max(
    steps.at(-1)?.timeUs ?? 0,
    ...scenarios.map((scenario) => findSettledUs(scenario, topics)),
  );
  return {
    ...lesson,
    steps: [
      ...steps,
      { timeUs: Math.min(timeUs, horizonUs), lines: conclude(scenarios, topics, quotes) },
    ],
  };
}

/** The title of a run that failed would claim what it refutes, so its cause takes that place. */
function nameRun({ run }: OpenScenario, horizonUs: number): string {
  const { title, scenario, outcome } = run.model.data.head;
  const [violation] = listViolations(run.model);
  if (outcome !== 'failed' || violation === undefined || horizonUs < Infinity)
    return translate(title || scenario);
  return translate(violation.property.sentence);
}

/** A scenario's own claim is shown only while it is true. That of a found failure names its assumption. */
function introduce(scenario: OpenScenario): string {
  const { claim, outcome } = scenario.run.model.data.head;
  const isTrue =
    getOriginalName(scenario).endsWith('-failure') && scenario.document.edited === true
      ? outcome === 'failed'
      : 'name' in scenario.source && outcome === 'passed';
  return isTrue ? translate(claim) : '';
}

/** States and the metrics of a workload are complete at the end of the fault phase. */
function findSettledUs(scenario: OpenScenario, topics: readonly string[]): number {
  const {
    finalStates,
    document,
    durationUs,
    run: { model },
  } = scenario;
  const endUs = Math.min(durationUs - 1, model.endUs);
  if (findHorizonUs(scenario) < Infinity) return endUs;
  const isMeasured =
    document.workload !== undefined &&
    topics.some((name) => findMetric(scenario, name) !== undefined);
  if (listViolations(model).length > 0 && !isMeasured) return 0;
  if (document.nemesis !== undefined) return model.endUs;
  if (finalStates.length > 0) return endUs;
  if (document.workload === undefined) return 0;
  const sent = model.data.head.operations.filter(({ invokeUs }) => invokeUs! < durationUs);
  return Math.min(
    endUs,
    sent.reduce((lastUs, { completeUs }) => Math.max(lastUs, completeUs ?? 0), 0),
  );
}

/** A starter pauses where the reader has to act, and at its goal. */
function listPauses({ tasks, doneUs }: Checklist): Step[] {
  return doneUs
    .filter(
      (timeUs, index) =>
        timeUs < Infinity && (index === tasks.length - 1 || tasks[index + 1]!.act !== undefined),
    )
    .map((timeUs) => ({ timeUs, lines: [] }));
}
