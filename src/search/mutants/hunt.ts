import type { BugSetup } from '../../protocols/kit/protocol.ts';
import { runScenario } from '../../scenario/run/run.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import {
  compileDocument,
  withDocument,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { cpuTimeMs } from '../../util/cpu-time.ts';
import { violationsOf, type Failure } from '../campaign/signature.ts';
import { AbstractStates } from '../strategies/abstract-states.ts';
import { exploreHunt } from './explore-hunt.ts';
import { directedDocument } from '../strategies/directed.ts';
import { priorityDocument } from '../strategies/priorities.ts';
import { drawnDocument } from '../strategies/swarm.ts';
import { GuidedSearch, type Candidate, type Shown } from '../strategies/guided.ts';
import { omit } from '../documents/omit.ts';
import { withLastingRequire } from '../strategies/lasting-require.ts';

export const HUNT_STRATEGIES = ['random', 'directed', 'pct', 'guided', 'exhaustive'] as const;
export type HuntStrategy = (typeof HUNT_STRATEGIES)[number];

/** Converts a budget in seeds into the state limit for each stage of an exhaustive search. */
const STATES_PER_SEED = 25;

/**
 * One search for a planted bug. If `bug` is null, it searches the correct code for false alarms.
 */
export interface HuntTask {
  readonly kind: 'hunt';
  readonly protocol: string;
  readonly bug: string | null;
  readonly repeat: number;
  /** Maximum number of seeds. */
  readonly budget: number;
  readonly strategy: HuntStrategy;
  /** If false, only the client history is checked, and not the protocol's invariants. */
  readonly invariants: boolean;
  /** If false, the scenarios run as written, without random configurations. */
  readonly swarm: boolean;
  /** If true, every strategy uses the bug's setup, as `directed` always does. */
  readonly setups: boolean;
}

/** The result of one search. */
export interface HuntPart {
  readonly task: HuntTask;
  readonly found: boolean;
  /** The property that detected the bug first. */
  readonly by: string | null;
  readonly signature: string | null;
  readonly seed: string | null;
  /**
   * Number of runs, up to and including the one that found the bug. For an exhaustive search, the
   * number of states.
   */
  readonly seeds: number;
  readonly events: number;
  /** CPU time. */
  readonly milliseconds: number;
  /** The number of seeds with a violation. `alarmSeeds` has the first seed for each signature. */
  readonly alarms: number;
  readonly alarmSeeds: Readonly<Record<string, string>>;
  /** Messages of the runs that threw. Those runs count against the budget. */
  readonly errors: readonly string[];
  /** Number of abstract states that a guided search covered. */
  readonly coverage: number | null;
  /** True if the search did not finish. `errors` has the reason. */
  readonly isAborted?: true;
}

export function makeAbortedHunt(task: HuntTask, reason: string): HuntPart {
  const nothingFound = { found: false, by: null, signature: null, seed: null, coverage: null };
  const counts = { seeds: 0, events: 0, milliseconds: 0, alarms: 0, alarmSeeds: {} };
  return { task, ...nothingFound, ...counts, errors: [reason], isAborted: true };
}

/**
 * Searches until the bug is found or the budget is spent. The correct code always uses the whole
 * budget.
 */
export function* huntBug(task: HuntTask, subjects: readonly Subject[]): Generator<HuntPart, void> {
  if (task.strategy === 'exhaustive') {
    yield exhaustively(task, subjects);
    return;
  }
  const own = subjects
    .filter(({ document }) => document.protocol === task.protocol)
    .map((subject) => withDocument(subject, planted(subject.document, task.bug)));
  const setups = setupsFor(task, own);
  const startMs = cpuTimeMs();
  const alarmSeeds: Record<string, string> = {};
  const errors: string[] = [];
  let alarms = 0;
  let events = 0;
  let run = 0;
  const setupOfRun = (): BugSetup | undefined => setups[run % setups.length];
  const draw = (subject: Subject, seed: string): ScenarioDocument => {
    const setup = setupOfRun();
    return setup === undefined
      ? drawnDocument(subject, seed, task.swarm)
      : directedDocument(subject, setup, seed);
  };
  const guided = own.map(
    (subject, index) =>
      new GuidedSearch(subject, `guided-${task.repeat}-${index}`, (seed) => draw(subject, seed)),
  );
  let found: { failure: Failure; seed: string } | null = null;
  while (run < task.budget && (found === null || task.bug === null)) {
    const subject = own[run % own.length]!;
    const search = guided[run % own.length]!;
    const seed = `${task.repeat}-${run + 1}`;
    run += 1;
    try {
      const drawn = (): ScenarioDocument => draw(subject, seed);
      const { result, candidate } = tryOne(task, subject, search, drawn, seed);
      events += result.events;
      const byNature = task.bug === null ? (setupOfRun()?.breaks ?? []) : [];
      const failure = violationsOf(result).find(({ property }) => !byNature.includes(property));
      if (failure === undefined || isFalseAlarm(task, subject, candidate, failure)) continue;
      alarms += 1;
      alarmSeeds[failure.signature] ??= candidate.seed;
      found ??= { failure, seed: candidate.seed };
    } catch (error) {
      errors.push(`seed ${seed}: ${(error as Error).message}`);
    }
  }
  yield {
    task,
    found: found !== null,
    by: found?.failure.property ?? null,
    signature: found?.failure.signature ?? null,
    seed: found?.seed ?? null,
    seeds: run,
    events,
    milliseconds: cpuTimeMs() - startMs,
    alarms,
    alarmSeeds,
    errors: errors.slice(0, 5),
    coverage:
      task.strategy === 'guided' ? guided.reduce((sum, one) => sum + one.coverage, 0) : null,
  };
}

/** Explores the protocol's first scenario. The result is the same for every repeat. */
function exhaustively(task: HuntTask, subjects: readonly Subject[]): HuntPart {
  const startMs = cpuTimeMs();
  const subject = subjects.find(({ document }) => document.protocol === task.protocol)!;
  const { bugs } = subject.protocols[task.protocol]!;
  const definition = bugs.find(({ id }) => id === task.bug) ?? null;
  const buggy = withDocument(subject, planted(subject.document, task.bug));
  const part = { task, signature: null, seed: null, alarms: 0, alarmSeeds: {}, coverage: null };
  try {
    const hunt = exploreHunt(buggy, definition, task.budget * STATES_PER_SEED);
    const by = hunt.violation?.property ?? null;
    return {
      ...part,
      found: by !== null,
      by,
      signature: by,
      seeds: hunt.states,
      events: hunt.steps,
      milliseconds: cpuTimeMs() - startMs,
      ...(by === null ? {} : { alarms: 1, alarmSeeds: { [by]: '1' } }),
      errors: [],
    };
  } catch (error) {
    const errors = [`exploring: ${(error as Error).message}`];
    const milliseconds = cpuTimeMs() - startMs;
    return { ...part, found: false, by: null, seeds: 0, events: 0, milliseconds, errors };
  }
}

/**
 * Returns the bug's setup if the strategy uses setups. The correct code cycles through the setups
 * of all bugs. An empty list means that the scenario alone determines the runs.
 */
function setupsFor(
  { bug, protocol, strategy, setups }: HuntTask,
  subjects: readonly Subject[],
): BugSetup[] {
  if (!setups && strategy !== 'directed') return [];
  const bugs = subjects[0]?.protocols[protocol]?.bugs ?? [];
  const asked = bug === null ? bugs : bugs.filter(({ id }) => id === bug);
  return asked.flatMap(({ setup }) => (setup === undefined ? [] : [setup]));
}

function tryOne(
  task: HuntTask,
  subject: Subject,
  search: GuidedSearch,
  draw: () => ScenarioDocument,
  seed: string,
): { result: RunResult; candidate: Candidate } {
  if (task.strategy !== 'guided') {
    const drawn = draw();
    const document = task.strategy === 'pct' ? priorityDocument(drawn, seed) : drawn;
    const scenario = compileDocument(withDocument(subject, document));
    const result = runScenario(scenario, {
      seed,
      invariants: task.invariants,
      judgeBug: false,
    });
    return { result, candidate: { document, seed } };
  }
  const candidate = search.next();
  const scenario = compileDocument(withDocument(subject, candidate.document));
  let shown: Shown = { seen: new Set(), nearMisses: new Set() };
  const result = runScenario(scenario, {
    seed: candidate.seed,
    invariants: task.invariants,
    judgeBug: false,
    prepare: (world) => {
      shown = new AbstractStates(world);
    },
  });
  search.learn(candidate, result, shown);
  return { result, candidate };
}

/** A violation that the correct code also has in the same run was not caused by the bug. */
function isFalseAlarm(
  task: HuntTask,
  subject: Subject,
  { document, seed }: Candidate,
  { signature }: Failure,
): boolean {
  if (task.bug === null) return false;
  const correct = compileDocument(withDocument(subject, omit(document, 'bug')));
  const result = runScenario(correct, { seed, invariants: task.invariants });
  return violationsOf(result).some((violation) => violation.signature === signature);
}

/** Plants the bug and removes all expected violations, so that any violation counts. */
function planted(document: ScenarioDocument, bug: string | null): ScenarioDocument {
  const rest = omit(withLastingRequire(document), 'bug', 'properties');
  return bug === null ? rest : { ...rest, bug };
}
