// Overview: Explains the failure of a run with services as a bug report. `report/replay-story.ts` repeats
// the run with its calls and source lines. `lead.ts` finds what the failed check read, and
// `slice.ts` walks backwards from there. `causes/` looks for the decisive event in that slice,
// `select-calls.ts` and `select-events.ts` choose the rows around it, and `steps.ts` puts them in
// order. The story states only what the run recorded.

import { toRelativeFrame } from '../../report/text/property-text.ts';
import {
  NO_EXCEPTIONS,
  listUserFrames,
  type PropertyResult,
  type RunResult,
} from '../../scenario/index.ts';
import { parseFramePlace } from '../../util/index.ts';
import { readSources } from '../../report/read-sources.ts';
import { countDiagramLines, MAX_DIAGRAM_LINES } from '../../report/text/story-lines.ts';
import { explain, type Explanation } from './causes/explain.ts';
import { explainFailover } from './failovers.ts';
import { describeViolation } from './headline.ts';
import { findLead } from './lead.ts';
import { RunRecord } from './run-record.ts';
import { selectCalls } from './select-calls.ts';
import { selectEvents, type StoryEvents } from './select-events.ts';
import { findSlice, type Slice } from './slice.ts';
import { createSteps } from './steps.ts';
import type { FailureStory, SourceLine, StoryStep } from '../../scenario/run/failure-story.ts';
import { findInvariantRun } from '../invariants/run-state.ts';

/**
 * Builds the story of a violation, from a run with a full trace and a call log with sites. Returns
 * null if nothing in the run can be tied to the violation.
 */
export function buildStory(result: RunResult, property: PropertyResult): FailureStory | null {
  const run = new RunRecord(result);
  const lead = findLead(run, property);
  const slice = findSlice(run, lead);
  const explanation = explain(slice);
  const { participants, steps, events } = drawDiagram(slice, explanation);
  if (steps.every(({ kind }) => kind === 'process' || kind === 'log' || kind === 'file'))
    return null;
  const { headline, error, evidence } = describeViolation(property);
  const opened = lead.connection === undefined ? null : run.getConnect(lead.connection)?.site;
  const thrown = findThrowSite(run, property);
  return {
    property: property.name,
    headline,
    error,
    why: [...explanation.sentences, ...explainFailover(run, events.failovers)],
    values: listValues(slice),
    participants,
    steps,
    sources: listSources(steps, [opened, thrown]),
    evidence,
  };
}

function listValues({ clues }: Slice): string[] {
  return clues.filter(({ label }) => label === undefined).map(({ value }) => value);
}

/** Drops the calls that are farthest from the cause until the diagram fits on one screen. */
function drawDiagram(
  slice: Slice,
  explanation: Explanation,
): Pick<FailureStory, 'participants' | 'steps'> & { readonly events: StoryEvents } {
  const { calls: all, repeats, required } = selectCalls(slice, explanation);
  for (let count = Math.min(all.length, MAX_DIAGRAM_LINES); ; count -= 1) {
    // A request is in the list only for the sake of the call that follows it.
    if (count > required && all[count]?.parent === all[count - 1]) continue;
    const calls = all.slice(0, count);
    const events = selectEvents(slice, explanation.causes, calls);
    const diagram = createSteps(slice.run, slice.lead, { calls, repeats }, events);
    const story = {
      ...diagram,
      values: listValues(slice),
      sources: [],
    };
    // A whole query is worth more than a call that no sentence mentions.
    if (count <= 1 || countDiagramLines(story, count > required) <= MAX_DIAGRAM_LINES)
      return { ...diagram, events };
  }
}

/** @standard V8's stack traces */
function findThrowSite(
  { result, simulation }: RunRecord,
  { name }: PropertyResult,
): string | undefined {
  const frames =
    name === NO_EXCEPTIONS
      ? listUserFrames(result.failures[0]!.error)
      : (findInvariantRun(simulation)?.outcomes.get(name)?.frames ?? []);
  return frames
    .filter((frame) => !/node:|node_modules/.test(frame))
    .flatMap((frame) => parseFramePlace(toRelativeFrame(frame)) ?? [])
    .map(({ file, line }) => `${file}:${line}`)[0];
}

function listSources(
  steps: readonly StoryStep[],
  others: readonly (string | null | undefined)[],
): SourceLine[] {
  const sites = steps.flatMap(({ origins = [] }) => origins.flat());
  return readSources([...sites, ...others.filter((site) => site != null)]);
}
