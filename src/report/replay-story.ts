import {
  getOutcome,
  isFaultFreeOutage,
  runScenario,
  findStoryteller,
  type PropertyResult,
  type RunOptions,
  type RunResult,
  type Scenario,
  type FailureStory,
  type World,
} from '../scenario/index.ts';
import { compileDocument, withDocument, type ShrunkRun } from '../search/index.ts';
import type { Explanation } from './explanation.ts';
import { RunProbe } from './html/run-probe.ts';
import { MAX_PAST_EVENTS } from './explain-protocols/causal-past.ts';
import {
  EVENTS_AFTER_VIOLATION,
  findCausalPast,
  findLastNeededEvent,
} from './explain-protocols/find-past.ts';
import { readSources } from './read-sources.ts';
import { selectReportedProperties } from './text/run-text.ts';
import { describeFirstDifference } from './explain-protocols/first-difference.ts';

/** The full trace of a longer run could exhaust the heap. */
const MAX_STORY_EVENTS = 500_000;

/** A failed run, as far as a replay needs to know it. */
interface FailedRun {
  readonly scenario: Scenario;
  readonly options: RunOptions;
  readonly hash: string;
  readonly events: number;
  /** The violated property to explain. */
  readonly property: string;
  /** Selects one of several violations of that property, such as the crash after a known one. */
  readonly sentence?: string;
  /** With it, the replay need not check the history again. */
  readonly violation?: PropertyResult;
  /** The time at which the last operation of `violation` ended. */
  readonly witnessUs?: number;
}

/** Returns the story of a run with a full trace and its storyteller's `prepare`, or null if it has none. */
export function findStory(result: RunResult, name?: string): FailureStory | null {
  const property = findViolation(result, name);
  const story = (property && findStoryteller(result.scenario)?.explain(result, property)) ?? null;
  return (
    story && { ...story, why: [...describeFirstDifference(result, story.property), ...story.why] }
  );
}

function findViolation(result: RunResult, name?: string): PropertyResult | undefined {
  const { properties, scenario, world } = result;
  // An experiment has its own explanation.
  if (result.experiment !== undefined) return undefined;
  if (findStoryteller(scenario)?.canExplain(world) === false) return undefined;
  const reported = selectReportedProperties(properties, getOutcome(properties));
  const property = name === undefined ? reported[0] : reported.find((one) => one.name === name);
  // The faults of this run did not cause it, and the service's log is its evidence.
  if (property === undefined || isFaultFreeOutage(property)) return undefined;
  return property.verdict === 'violated' && property.declared === 'holds' ? property : undefined;
}

/** Returns what a replay needs, or null if the run has no unexpected violation. */
export function toFailedRun(result: RunResult, options: RunOptions): FailedRun | null {
  const { scenario, hash, events } = result;
  const violation = findViolation(result);
  if (violation === undefined) return null;
  const witnessUs = violation.operations.reduce((latestUs, index) => {
    const { invokeTimeUs, completeTimeUs } = result.history.operation(index);
    return Math.max(latestUs, Number.isFinite(completeTimeUs) ? completeTimeUs : invokeTimeUs);
  }, 0);
  return { scenario, options, hash, events, property: violation.name, violation, witnessUs };
}

export function shrunkToFailedRun(shrunk: ShrunkRun): FailedRun {
  const { subject, document, seed, hash, after, failure } = shrunk;
  const scenario = compileDocument(withDocument(subject, document));
  return {
    scenario,
    options: { seed },
    hash,
    events: after.events,
    property: failure.property,
    sentence: failure.sentence,
  };
}

/** Returns a test for whether a replay is well past its violation, if its place is known. */
function createEndTest({
  scenario,
  violation,
  witnessUs = 0,
}: FailedRun): (world: World) => boolean {
  if (violation === undefined || scenario.subject.isOpaque === true) return () => false;
  let event = violation.operations.length > 0 ? 0 : (violation.event ?? Infinity);
  return ({ simulation: { elapsedUs, trace } }) => {
    if (elapsedUs <= witnessUs) event = Math.max(event, trace.events);
    return trace.events > event + 2 * EVENTS_AFTER_VIOLATION;
  };
}

/** Repeats a failed run to explain it. Returns null if it is too long, or if the replay differs. */
export function replayStory(run: FailedRun | null): Explanation | null {
  return run && replayUntil(run, createEndTest(run));
}

/** The replay runs to its end, to verify the hash. Its probe only records until `isDone`. */
function replayUntil(run: FailedRun, isDone: (world: World) => boolean): Explanation | null {
  const storyteller = findStoryteller(run.scenario);
  const probe = storyteller === undefined ? new RunProbe({ isDone }) : null;
  if (run.events > (probe === null ? MAX_STORY_EVENTS : MAX_PAST_EVENTS)) return null;
  const prepare = probe?.attach ?? storyteller!.prepare;
  const checks =
    probe === null
      ? {}
      : { onlyLevels: run.violation === undefined ? [run.property] : [], judgeBug: false };
  const replay = runScenario(run.scenario, { ...run.options, ...checks, trace: 'full', prepare });
  if (replay.hash !== run.hash) return null;
  if (probe === null) return findStory(replay, run.property);
  const property =
    replay.properties.find(
      ({ name, verdict }) => name === run.property && verdict === 'violated',
    ) ?? run.violation;
  if (property === undefined) return null;
  const all = [property, ...(property.further ?? [])];
  const selected = all.find(({ sentence }) => sentence === run.sentence) ?? property;
  // An operation may time out much later, and some violations only show at the end.
  if (probe.lastEvent < replay.events && probe.lastEvent < findLastNeededEvent(replay, selected))
    return replayUntil(run, () => false);
  const past = findCausalPast(replay, probe, selected);
  const sites = past?.steps.flatMap(({ origins = [] }) => origins.flat()) ?? [];
  return past === null || sites.length === 0 ? past : { ...past, sources: readSources(sites) };
}
