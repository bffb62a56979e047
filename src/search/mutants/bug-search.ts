import type { BugSetup } from '../../protocols/index.ts';
import {
  runInSteps,
  runScenario,
  type RunOptions,
  type RunResult,
  type Scenario,
} from '../../scenario/index.ts';
import {
  compileDocument,
  withDocument,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { cpuTimeMs, omit } from '../../util/index.ts';
import {
  isGoalMissed,
  listGoals,
  measureGoals,
  mergeGoals,
  type GoalTally,
} from '../campaign/goal-tally.ts';
import { DEFAULT_PLAN, generateDocument, SeedRunner } from '../campaign/seed-runner.ts';
import { listViolations, type Failure } from '../campaign/signature.ts';
import { searchExhaustively } from './exhaustive-search.ts';
import { findBugViolation } from './own-violation.ts';
import { directedDocument } from '../strategies/directed.ts';
import { withPortableRequire } from '../strategies/portable-require.ts';

export const SEARCH_STRATEGIES = ['random', 'directed', 'exhaustive'] as const;
export type SearchStrategy = (typeof SEARCH_STRATEGIES)[number];

/** Converts a budget in seeds into the state limit for each stage of an exhaustive search. */
const STATES_PER_SEED = 25;
/** The most runs that are repeated with the correct code, to confirm a missed goal. */
const MAX_CONTROL_RUNS = 300;

/**
 * One search for a planted bug. If `bug` is null, it searches the correct code for false alarms.
 */
export interface BugSearchTask {
  readonly kind: 'hunt';
  readonly protocol: string;
  readonly bug: string | null;
  readonly repeat: number;
  /** Maximum number of seeds. */
  readonly budget: number;
  readonly strategy: SearchStrategy;
  /** If false, only the client history is checked, and not the protocol's invariants. */
  readonly invariants: boolean;
  /** If false, the scenarios run as written, without random configurations. */
  readonly swarm: boolean;
  /** If true, every strategy uses the bug's setup, as `directed` always does. */
  readonly setups: boolean;
}

/** The result of one search. */
export interface BugSearchResult {
  readonly task: BugSearchTask;
  readonly found: boolean;
  /** The property that detected the bug first. */
  readonly by: string | null;
  /** The goal that only the correct code reaches, if no property detected the bug. */
  readonly missedGoal?: string;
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
  /** Messages of the runs that threw or could not be repeated. They count against the budget. */
  readonly errors: readonly string[];
  /** True if the search did not finish. `errors` has the reason. */
  readonly isAborted?: true;
}

export function makeAbortedSearch(task: BugSearchTask, reason: string): BugSearchResult {
  const nothingFound = { found: false, by: null, signature: null, seed: null };
  const counts = { seeds: 0, events: 0, milliseconds: 0, alarms: 0, alarmSeeds: {} };
  return { task, ...nothingFound, ...counts, errors: [reason], isAborted: true };
}

/** Leaves out the run that shows whether a planted bug acts, because only a violation counts here. */
class BugRunner extends SeedRunner {
  protected override execute(
    scenario: Scenario,
    options: RunOptions,
  ): Generator<unknown, RunResult> {
    return runInSteps(scenario, { ...options, judgeBug: false });
  }
}

/**
 * Searches until the bug is found or the budget is spent. The correct code always uses the whole
 * budget.
 */
export function* searchForBug(
  task: BugSearchTask,
  subjects: readonly Subject[],
): Generator<BugSearchResult, void> {
  if (task.strategy === 'exhaustive') {
    yield runExhaustiveSearch(task, subjects);
    return;
  }
  const protocolSubjects = subjects
    .filter(({ document }) => document.protocol === task.protocol)
    .map((subject) => withDocument(subject, plantBug(subject.document, task.bug)));
  const setups = selectSetups(task, protocolSubjects);
  const plan = { ...DEFAULT_PLAN, swarm: task.swarm, invariants: task.invariants };
  const startMs = cpuTimeMs();
  const alarmSeeds: Record<string, string> = {};
  const errors: string[] = [];
  let alarms = 0;
  let events = 0;
  let run = 0;
  let found: { failure: Failure; seed: string } | null = null;
  const goals: GoalTally = {};
  const controls: [Subject, seed: string][] = [];
  while (run < task.budget && (found === null || task.bug === null)) {
    const subject = protocolSubjects[run % protocolSubjects.length]!;
    const seed = `${task.repeat}-${run + 1}`;
    run += 1;
    try {
      const setup = setups[run % setups.length];
      const generated = withDocument(
        subject,
        setup === undefined
          ? generateDocument(subject, seed, plan)
          : directedDocument(subject, setup, seed),
      );
      const { result, divergence } = new BugRunner(generated, {
        ...plan,
        swarm: false,
        errorHandlers: false,
      }).run(seed);
      if (divergence !== null) errors.push(divergence);
      events += result.events;
      mergeGoals(goals, measureGoals(task.protocol, result));
      if (controls.length < MAX_CONTROL_RUNS) controls.push([generated, seed]);
      const expected = setup?.breaks ?? [];
      const failure =
        task.bug === null
          ? listViolations(result).find(({ property }) => !expected.includes(property))
          : findBugViolation(generated, result, task.invariants);
      if (failure === undefined) continue;
      alarms += 1;
      alarmSeeds[failure.signature] ??= seed;
      found ??= { failure, seed };
    } catch (error) {
      errors.push(`seed ${seed}: ${(error as Error).message}`);
    }
  }
  const missedGoal =
    found === null && task.bug !== null && task.invariants
      ? findMissedGoal(goals, controls)
      : undefined;
  yield {
    task,
    found: found !== null || missedGoal !== undefined,
    ...(missedGoal !== undefined && { missedGoal }),
    by: found?.failure.property ?? null,
    signature: found?.failure.signature ?? null,
    seed: found?.seed ?? null,
    seeds: run,
    events,
    milliseconds: cpuTimeMs() - startMs,
    alarms,
    alarmSeeds,
    errors: errors.slice(0, 5),
  };
}

/** Returns a goal that the bug missed, and that the correct code reaches in the same runs. */
function findMissedGoal(
  tally: GoalTally,
  controls: readonly [Subject, seed: string][],
): string | undefined {
  const missed = listGoals(tally).filter(isGoalMissed);
  if (missed.length === 0) return undefined;
  for (const [subject, seed] of controls) {
    const correct = compileDocument(withDocument(subject, omit(subject.document, 'bug')));
    const reached = listGoals(measureGoals(correct.name, runScenario(correct, { seed }))).find(
      ({ goal, runs }) => runs > 0 && missed.some((count) => count.goal === goal),
    );
    if (reached !== undefined) return reached.goal;
  }
  return undefined;
}

/** Explores the protocol's first scenario. The result is the same for every repeat. */
function runExhaustiveSearch(task: BugSearchTask, subjects: readonly Subject[]): BugSearchResult {
  const startMs = cpuTimeMs();
  const subject = subjects.find(({ document }) => document.protocol === task.protocol)!;
  const { bugs } = subject.protocols[task.protocol]!;
  const definition = bugs.find(({ id }) => id === task.bug) ?? null;
  const buggy = withDocument(subject, plantBug(subject.document, task.bug));
  const part = { task, signature: null, seed: null, alarms: 0, alarmSeeds: {} };
  try {
    const search = searchExhaustively(buggy, definition, task.budget * STATES_PER_SEED);
    const by = search.violation?.property ?? null;
    return {
      ...part,
      found: by !== null,
      by,
      signature: by,
      seeds: search.states,
      events: search.steps,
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
function selectSetups(
  { bug, protocol, strategy, setups }: BugSearchTask,
  subjects: readonly Subject[],
): BugSetup[] {
  if (!setups && strategy !== 'directed') return [];
  const bugs = subjects[0]?.protocols[protocol]?.bugs ?? [];
  const selected = bug === null ? bugs : bugs.filter(({ id }) => id === bug);
  return selected.flatMap(({ setup }) => (setup === undefined ? [] : [setup]));
}

/** Plants the bug and removes all expected violations, so that any violation counts. */
function plantBug(document: ScenarioDocument, bug: string | null): ScenarioDocument {
  const accepted = Object.entries(document.properties ?? {}).filter(
    ([, one]) => one === 'may-fail',
  );
  const rest = {
    ...omit(withPortableRequire(document), 'bug', 'properties'),
    ...(accepted.length > 0 && { properties: Object.fromEntries(accepted) }),
  };
  return bug === null ? rest : { ...rest, bug };
}
