// Overview: Mutation testing of the checkers and search strategies: each protocol has planted bugs,
// which a search must find, and its correct code must raise no false alarm. This file plans the
// searches and summarizes them. `bug-search.ts` runs one search, `exhaustive-search.ts` runs an
// exhaustive one, and `search-checkpoint.ts` stores results for resuming.

import { runScenarioAsync } from '../../scenario/index.ts';
import { median, suggest } from '../../util/index.ts';
import type { BugDefinition } from '../../protocols/index.ts';
import { compileDocument, type Protocols, type Subject } from '../documents/document.ts';
import { createPool, workerCount } from '../pool/pool.ts';
import { DEFAULT_PLAN } from '../campaign/seed-runner.ts';
import { CampaignError } from '../campaign/seeds.ts';
import { listViolations } from '../campaign/signature.ts';
import { StateLock } from '../campaign/state-lock.ts';
import { isCampaign, selectBaseScenarios } from './base-scenarios.ts';
import type { BugSearchResult, SearchStrategy, BugSearchTask } from './bug-search.ts';
import { SearchCheckpoint } from './search-checkpoint.ts';

export interface MutationTestOptions {
  readonly protocols: Protocols;
  /** The protocols to test. If empty, all protocols with planted bugs are tested. */
  readonly names: readonly string[];
  /** The IDs of the bugs to search for. If empty, all bugs are used. */
  readonly bugs: readonly string[];
  /** The scenarios to search with, and the scripted scenarios that trigger a planted bug. */
  readonly subjects: readonly Subject[];
  /** Maximum number of seeds per search. */
  readonly budget: number;
  /** Number of searches per bug, each with different seeds. Results are their medians. */
  readonly repeats: number;
  readonly strategies: readonly SearchStrategy[];
  /** Also runs a search that checks only the client history. */
  readonly blackBox: boolean;
  readonly swarm: boolean;
  /** Gives every strategy the setup that each bug needs. */
  readonly setups?: boolean;
  /** Number of workers, or null for one per core. */
  readonly workers: number | null;
  /** The file that stores finished searches for resuming, or null for none. */
  readonly stateFile?: string | null;
  readonly signal?: AbortSignal;
  readonly onProgress?: (done: number, total: number) => void;
}

/** The results of one strategy for one bug. */
export interface SearchSummary {
  readonly strategy: SearchStrategy;
  /** Number of searches, out of `repeats`, that found the bug. */
  readonly foundIn: number;
  readonly repeats: number;
  /** The property that detected the bug in the most searches. */
  readonly by: string | null;
  /** The goal that the bug missed, if no property detected it. */
  readonly missedGoal?: string;
  /**
   * `seeds`, `events` and `milliseconds` are medians. An unsuccessful search counts with its whole
   * budget.
   */
  readonly seeds: number;
  readonly events: number;
  readonly milliseconds: number;
  /** A seed that triggers the bug. */
  readonly seed: string | null;
}

export interface MutantResult {
  readonly id: string;
  readonly protocol: string;
  readonly definition: BugDefinition;
  readonly hunts: readonly SearchSummary[];
  readonly blackBox: SearchSummary | null;
  /**
   * The bug's scripted scenario and the property that it violates. Null if there is none, or it was
   * not run before an interrupt.
   */
  readonly scripted: { readonly scenario: string; readonly by: string | null } | null;
}

export interface MutationTestResult {
  readonly bugs: readonly MutantResult[];
  readonly correct: {
    readonly seeds: number;
    readonly falseAlarms: number;
    readonly alarmSeeds: Readonly<Record<string, string>>;
    readonly errors: readonly string[];
  };
  readonly interrupted: boolean;
  /** Number of searches that exhausted the heap of a new worker. */
  readonly abortedSearches: number;
  /** Number of runs of the correct code that threw, or that differed when they were repeated. */
  readonly uncheckedRuns: number;
  readonly replacedWorkers: number;
  readonly elapsedMs: number;
}

/** Searches for every planted bug, and runs the correct code with the same number of seeds. */
export async function runMutationTests(options: MutationTestOptions): Promise<MutationTestResult> {
  const startMs = performance.now();
  const targets = selectBugs(options);
  const names = [...new Set(targets.map(({ protocol }) => protocol))];
  const bases = names.flatMap((name) => requireBaseScenarios(name, options));
  const tasks = plan(options, targets, bases);
  const stateFile = options.stateFile ?? null;
  const lock = stateFile === null ? null : StateLock.take(stateFile);
  const checkpoint = new SearchCheckpoint(stateFile, bases);
  const parts = tasks.flatMap((task) => checkpoint.find(task) ?? []);
  const workers = Math.max(1, Math.min(workerCount(options.workers), tasks.length));
  const pool = createPool({ subjects: bases, plan: DEFAULT_PLAN }, workers);
  const stopped = new Promise<void>((resolve) => {
    options.signal?.addEventListener('abort', () => {
      resolve();
    });
  });
  const queue = tasks.filter((task) => checkpoint.find(task) === undefined);
  const feedWorker = async (): Promise<void> => {
    for (let task = queue.shift(); task !== undefined; task = queue.shift()) {
      await pool.perform(task, (part) => {
        parts.push(part as BugSearchResult);
        // An aborted search runs again next time, perhaps with a larger heap.
        if ((part as BugSearchResult).isAborted !== true) checkpoint.add(part as BugSearchResult);
      });
      options.onProgress?.(parts.length, tasks.length);
    }
  };
  // Report progress even while one search takes a long time.
  const ticker = setInterval(() => {
    options.onProgress?.(parts.length, tasks.length);
  }, 1_000);
  try {
    await Promise.race([Promise.all(Array.from({ length: pool.size }, feedWorker)), stopped]);
  } finally {
    clearInterval(ticker);
    await pool.close();
    lock?.release();
  }
  const bugs: MutantResult[] = [];
  for (const target of targets)
    bugs.push(summarize(target, parts, options, await runScripted(target, options)));
  return {
    bugs,
    correct: summarizeCorrectCode(parts),
    interrupted: options.signal?.aborted ?? false,
    abortedSearches: parts.filter(({ isAborted }) => isAborted === true).length,
    uncheckedRuns: parts.flatMap(({ task, errors }) => (task.bug === null ? errors : [])).length,
    replacedWorkers: pool.replacedWorkers,
    elapsedMs: performance.now() - startMs,
  };
}

/**
 * Without a scenario to search with, only the bugs' scripted scenarios run.
 * @throws CampaignError if there is none and the protocol was requested by name.
 */
function requireBaseScenarios(
  protocol: string,
  { subjects, names }: MutationTestOptions,
): Subject[] {
  const matching = selectBaseScenarios(subjects, protocol);
  if (matching.length === 0 && names.includes(protocol))
    throw new CampaignError(
      `${protocol} has no scenario to search with: write one without a planted bug, and tag it "campaign"`,
    );
  return matching;
}

interface Target {
  readonly protocol: string;
  readonly definition: BugDefinition;
}

function selectBugs({ protocols, names, bugs }: MutationTestOptions): Target[] {
  for (const name of names)
    if (protocols[name] === undefined)
      throw new CampaignError(
        `unknown protocol "${name}": ${suggest(name, Object.keys(protocols))}`,
      );
  if (names.length > 0 && names.every((name) => protocols[name]!.bugs.length === 0))
    throw new CampaignError(
      `there is no planted bug to search for in ${names.join(', ')}: declare \`bugs\`, or use \`splitbrain fuzz\``,
    );
  const targets = Object.values(protocols)
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .flatMap(({ name, bugs: matching }) =>
      matching.map((definition) => ({ protocol: name, definition })),
    );
  const known = targets.map(({ definition }) => definition.id);
  for (const id of bugs)
    if (!known.includes(id))
      throw new CampaignError(`unknown planted bug "${id}": ${suggest(id, known)}`);
  return bugs.length === 0
    ? targets
    : targets.filter(({ definition }) => bugs.includes(definition.id));
}

/**
 * Repeats are the outer loop, so that an interrupted run has searched for every bug about equally
 * often.
 */
function plan(
  { strategies, repeats, blackBox, budget, swarm, setups }: MutationTestOptions,
  targets: readonly Target[],
  bases: readonly Subject[],
): BugSearchTask[] {
  const tasks: BugSearchTask[] = [];
  const names = new Set(bases.map(({ document }) => document.protocol));
  const swarmed = new Set(bases.filter(isCampaign).map(({ document }) => document.protocol));
  const getSharedOptions = (
    protocol: string,
  ): Pick<BugSearchTask, 'kind' | 'protocol' | 'budget' | 'swarm' | 'setups'> => ({
    kind: 'hunt',
    protocol,
    budget,
    swarm: swarm && swarmed.has(protocol),
    setups: setups ?? false,
  });
  for (let repeat = 1; repeat <= repeats; repeat += 1) {
    for (const protocol of names) {
      const shared = getSharedOptions(protocol);
      for (const strategy of strategies)
        if (strategy !== 'exhaustive' || repeat === 1)
          tasks.push({ ...shared, bug: null, repeat, strategy, invariants: true });
    }
    for (const { protocol, definition } of targets) {
      if (!names.has(protocol)) continue;
      const shared = getSharedOptions(protocol);
      const bug = definition.id;
      for (const strategy of strategies)
        if (shouldSearch(strategy, repeat, definition))
          tasks.push({ ...shared, bug, repeat, strategy, invariants: true });
      if (blackBox) tasks.push({ ...shared, bug, repeat, strategy: 'random', invariants: false });
    }
  }
  return tasks;
}

/** An exhaustive search is not random, so it runs once. A directed search needs a setup. */
function shouldSearch(
  strategy: SearchStrategy,
  repeat: number,
  { setup }: Pick<BugDefinition, 'setup'>,
): boolean {
  if (strategy === 'exhaustive') return repeat === 1;
  return strategy !== 'directed' || setup !== undefined;
}

function summarize(
  target: Target,
  parts: readonly BugSearchResult[],
  options: MutationTestOptions,
  scripted: MutantResult['scripted'],
): MutantResult {
  const { id } = target.definition;
  const matching = parts.filter(({ task }) => task.bug === id && task.protocol === target.protocol);
  const summarizeStrategy = (strategy: SearchStrategy, invariants: boolean): SearchSummary =>
    summarizeSearches(
      strategy,
      matching.filter(({ task }) => task.strategy === strategy && task.invariants === invariants),
    );
  return {
    id,
    protocol: target.protocol,
    definition: target.definition,
    hunts: options.strategies.map((strategy) => summarizeStrategy(strategy, true)),
    blackBox: options.blackBox ? summarizeStrategy('random', false) : null,
    scripted,
  };
}

function summarizeSearches(
  strategy: SearchStrategy,
  parts: readonly BugSearchResult[],
): SearchSummary {
  const found = parts.filter((part) => part.found);
  const votes = new Map<string, number>();
  for (const { by } of found) if (by !== null) votes.set(by, (votes.get(by) ?? 0) + 1);
  const [mostCommon] = [...votes].sort(([, a], [, b]) => b - a);
  const missedGoal = mostCommon === undefined ? found[0]?.missedGoal : undefined;
  return {
    strategy,
    foundIn: found.length,
    repeats: parts.length,
    by: mostCommon?.[0] ?? null,
    ...(missedGoal !== undefined && { missedGoal }),
    seeds: median(parts.map(({ seeds }) => seeds)),
    events: median(parts.map(({ events }) => events)),
    milliseconds: median(parts.map(({ milliseconds }) => milliseconds)),
    seed: found.find(({ seed }) => seed !== null)?.seed ?? null,
  };
}

/** Runs the bug's scripted scenario. Returns null if there is none or a signal arrived. */
async function runScripted(
  target: Target,
  { subjects, signal }: MutationTestOptions,
): Promise<MutantResult['scripted']> {
  const subject = subjects.find(
    ({ document }) =>
      document.protocol === target.protocol && document.bug === target.definition.id,
  );
  if (subject === undefined || signal?.aborted === true) return null;
  const scenario = compileDocument(subject);
  const result = await runScenarioAsync(
    scenario,
    { seed: scenario.defaultSeed, judgeBug: false },
    () => signal?.aborted !== true,
  );
  if (result === null) return null;
  return { scenario: scenario.name, by: listViolations(result)[0]?.property ?? null };
}

function summarizeCorrectCode(parts: readonly BugSearchResult[]): MutationTestResult['correct'] {
  const matching = parts.filter(({ task }) => task.bug === null);
  const alarmSeeds: Record<string, string> = {};
  for (const part of matching)
    for (const [signature, seed] of Object.entries(part.alarmSeeds)) alarmSeeds[signature] ??= seed;
  return {
    seeds: matching.reduce((sum, { seeds }) => sum + seeds, 0),
    falseAlarms: matching.reduce((sum, { alarms }) => sum + alarms, 0),
    alarmSeeds,
    errors: parts.flatMap(({ errors, task }) =>
      errors.map((error) => `${task.bug ?? 'correct code'}, ${error}`),
    ),
  };
}
