import {
  getOutcome,
  isFaultFreeOutage,
  recordCallSites,
  runScenario,
  ServiceActivity,
  type PropertyResult,
  type RunOptions,
  type RunResult,
  type Scenario,
} from '../../scenario/index.ts';
import { compileDocument, withDocument, type ShrunkRun } from '../../search/index.ts';
import { selectReportedProperties } from '../text/run-text.ts';
import { buildStory } from './build-story.ts';
import type { FailureStory } from './story.ts';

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
}

/** Returns the story of a run with a full trace and {@link recordCallSites}, or null if it has none. */
export function findStory(result: RunResult, name?: string): FailureStory | null {
  const property = findViolation(result, name);
  return property === undefined ? null : buildStory(result, property);
}

function findViolation(result: RunResult, name?: string): PropertyResult | undefined {
  const { properties, scenario, world } = result;
  // An experiment has its own explanation.
  if (result.experiment !== undefined) return undefined;
  if (scenario.subject.kind !== 'services' || ServiceActivity.find(world.simulation) === null)
    return undefined;
  const reported = selectReportedProperties(properties, getOutcome(properties));
  const property = name === undefined ? reported[0] : reported.find((one) => one.name === name);
  // The faults of this run did not cause it, and the service's log is its evidence.
  if (property === undefined || isFaultFreeOutage(property)) return undefined;
  return property.verdict === 'violated' && property.declared === 'holds' ? property : undefined;
}

/** Returns what a replay needs, or null if the run is not a failure of services. */
export function toFailedRun(result: RunResult, options: RunOptions): FailedRun | null {
  const { scenario, hash, events } = result;
  const property = findViolation(result)?.name;
  return property === undefined ? null : { scenario, options, hash, events, property };
}

export function shrunkToFailedRun(shrunk: ShrunkRun): FailedRun {
  const { subject, document, seed, hash, after, failure } = shrunk;
  const scenario = compileDocument(withDocument(subject, document));
  return { scenario, options: { seed }, hash, events: after.events, property: failure.property };
}

/** Repeats a failed run to get its story. Returns null if it has none, or if the replay differs. */
export function replayStory(run: FailedRun | null): FailureStory | null {
  if (run === null || !canReplay(run)) return null;
  return readReplay(run, runScenario(run.scenario, withRecording(run.options)));
}

function canReplay({ scenario, events }: FailedRun): boolean {
  return scenario.subject.kind === 'services' && events <= MAX_STORY_EVENTS;
}

function withRecording(options: RunOptions): RunOptions {
  return { ...options, trace: 'full', prepare: recordCallSites };
}

function readReplay({ hash, property }: FailedRun, replay: RunResult): FailureStory | null {
  return replay.hash === hash ? findStory(replay, property) : null;
}
