// Overview: Builds a failing run from below. Removing parts of a large run is slow, and gets stuck
// where a fault or an operation only sets the timing. This pass takes a few of the operations
// (`small-scripts.ts`) and runs them on a quiet system: alone, and then with a fault (`add-faults.ts`).

import { writeDuration, type RunResult, type StepEntry } from '../../../scenario/index.ts';
import { RandomStream } from '../../../sim/index.ts';
import { isMapping, omit } from '../../../util/index.ts';
import type { ScenarioDocument } from '../../documents/document.ts';
import { listSmallTimesUs, withSteadyLinks } from '../chance/remove-jitter.ts';
import type { Pass } from '../passes.ts';
import { withoutNode } from '../remove-node.ts';
import type { Trial, Trials } from '../trials.ts';
import { listFaultyRuns, selectSimilarFaults } from './add-faults.ts';
import { listOperationSets, toScript, varyServers } from './small-scripts.ts';

const DEFAULT_TIMEOUT_US = 300_000;
/** The smallest cluster that survives the loss of a server. Later passes may remove more. */
const MIN_SERVERS = 3;
/** The search for a fault may cost as much as this many runs of the failing scenario. */
const BUDGET_IN_RUNS = 15;
const MAX_BUDGET_FACTOR = 6;
const MIN_BUDGET_EVENTS = 3_000;
/** It leaves most of the limit on runs to the other passes. */
const MAX_SHARE_OF_RUNS = 0.15;

/** The limit for a subject whose small runs cost nearly as much as large ones. */
const MAX_COSTLY_RUNS = 16;

/** A longer run is worth a second search. */
const MAX_SMALL_EVENTS = 150;

type SmallSearch = Iterator<Trial | null, void>;

export const startSmall: Pass = (document, trials) =>
  findSmaller(listSearches(document, MIN_SERVERS, 0, trials), trials, BUDGET_IN_RUNS, () => true) ??
  document;

/**
 * The operations and faults that removal has left are a better guess than the first one. Correct
 * code can also vouch for other settings: those of the protocol's small run with the fewest servers.
 */
export const startSmallAgain: Pass = (document, trials) => {
  const { best, runSubject, bug } = trials;
  if ((document.faults ?? []).length <= 1 && best.result.events <= MAX_SMALL_EVENTS)
    return document;
  const named = bug.hasCorrectCode ? (runSubject.campaign?.smallRuns ?? []) : [];
  const [smallest] = named.toSorted((a, b) => a.topology.servers - b.topology.servers);
  // The time that removal has left may be needed, as for a lease to expire.
  const lengthUs = Math.min(best.result.virtualUs, best.result.scenario.durationUs);
  const searches = listSearches(document, MIN_SERVERS, lengthUs, trials);
  if (smallest !== undefined && smallest.topology.servers < best.result.scenario.servers.length) {
    // Its tables refer to its own nodes.
    const settings = Object.entries(smallest.config ?? {}).filter(([, value]) => !isMapping(value));
    const config = { ...Object.fromEntries(settings), ...document.config };
    searches.unshift(
      ...listSearches({ ...document, config }, smallest.topology.servers, lengthUs, trials),
    );
  }
  const isSmaller = ({ result }: Trial): boolean =>
    result.schedule.length === best.result.schedule.length
      ? result.events < best.result.events
      : result.schedule.length < best.result.schedule.length;
  // Each fault that remains makes the later passes slower.
  const runs = BUDGET_IN_RUNS * Math.min(MAX_BUDGET_FACTOR, best.result.schedule.length + 1);
  return findSmaller(searches, trials, runs, isSmaller) ?? document;
};

function listSearches(
  document: ScenarioDocument,
  minServers: number,
  minLengthUs: number,
  trials: Trials,
): SmallSearch[] {
  const { result, failure } = trials.best;
  const { operations } = result.properties.find(({ name }) => name === failure?.property)!;
  const sets = listOperationSets(result, operations);
  if (sets.length === 0) return [];
  const quiet = toQuietSystem(document, result);
  const spare = listSpareServers(
    withScript(quiet, toScript(sets[0]!, result, 0), result),
    minServers,
    trials,
  );
  const servers = result.scenario.servers.filter((name) => !spare.includes(name));
  const build = (script: StepEntry[]): ScenarioDocument =>
    spare.reduce(withoutNode, withScript(quiet, script, result));
  const startUs = findReadyUs(build(toScript(sets[0]!.slice(0, 1), result, 0)), trials);
  const { subject, config } = result.scenario;
  const timeoutUs = subject.campaign?.timeoutUs?.(config as never) ?? DEFAULT_TIMEOUT_US;
  const duration = writeDuration(startUs + Math.max(minLengthUs, 2 * timeoutUs));
  const menu = selectSimilarFaults(result, startUs);
  const stream = new RandomStream(trials.seed, `shrink/${trials.runs}`);
  return sets
    .flatMap((set) => varyServers(toScript(set, result, startUs), servers))
    .map((script) => listFaultyRuns({ ...build(script), duration }, menu, trials, stream));
}

/** The searches take turns. Their first runs have no fault, and are always tried. */
function findSmaller(
  searches: readonly SmallSearch[],
  trials: Trials,
  budgetInRuns: number,
  isSmaller: (trial: Trial) => boolean,
): ScenarioDocument | null {
  const maxWork = trials.work + MIN_BUDGET_EVENTS + budgetInRuns * trials.best.result.events;
  const maxRuns = trials.isCostly ? MAX_COSTLY_RUNS : Infinity;
  const lastRun = trials.runs + Math.min(maxRuns, MAX_SHARE_OF_RUNS * trials.maxRuns);
  const queue = [...searches];
  for (const [turn, search] of queue.entries()) {
    const isSpent = turn >= searches.length && trials.work >= maxWork;
    if (isSpent || trials.runs >= lastRun || trials.exhausted) break;
    const { done, value: trial } = search.next();
    if (done === true) continue;
    if (trial !== null && isSmaller(trial) && trials.bug.isShownBy(trial)) {
      trials.keep(trial);
      return trial.document;
    }
    queue.push(search);
  }
  return null;
}

/** Keeps the configuration. The liveness phase stays if the failing run has reached it. */
function toQuietSystem(document: ScenarioDocument, result: RunResult): ScenarioDocument {
  const { liveness } = document;
  const { durationUs, checksProgress, network, disk } = result.scenario;
  const entry = typeof liveness === 'string' ? { within: liveness } : (liveness ?? {});
  const bare = omit(document, 'nemesis', 'faults', 'workload', 'ties', 'clocks', 'require');
  return {
    ...withSteadyLinks(bare, listSmallTimesUs(network.latency)[0]!),
    disk: {
      ...omit(document.disk ?? {}, 'torn'),
      sync: writeDuration(listSmallTimesUs(disk.syncLatency)[0]!),
      unsynced: 'none',
    },
    liveness:
      liveness === 'none' || result.virtualUs <= durationUs
        ? 'none'
        : { ...omit(entry, 'heal', 'left'), ...(checksProgress === true && { check: 'full' }) },
  };
}

function withScript(
  document: ScenarioDocument,
  script: StepEntry[],
  { scenario: { clients, subject } }: RunResult,
): ScenarioDocument {
  const needed = [...script.map(({ client }) => client), ...(subject.requiredNodes ?? [])];
  return clients
    .filter((name) => !needed.includes(name))
    .reduce(withoutNode, { ...document, script });
}

/** Returns as many of the last servers as the configuration can do without. */
function listSpareServers(
  document: ScenarioDocument,
  minServers: number,
  trials: Trials,
): string[] {
  const { servers, subject } = trials.best.result.scenario;
  const spare = servers.slice(minServers).filter((name) => !subject.requiredNodes?.includes(name));
  while (spare.length > 0 && trials.compile(spare.reduce(withoutNode, document)) === null)
    spare.shift();
  return spare;
}

/** Returns when a first operation completes. An earlier one would only wait for an election. */
function findReadyUs(document: ScenarioDocument, trials: Trials): number {
  let readyUs = 0;
  trials.run(document, {
    prepare: ({ simulation, operations }) => {
      const observer = simulation.observer!;
      const onEvent = observer.onEvent!.bind(observer);
      observer.onEvent = (event) => {
        onEvent(event);
        if (operations.size === 0) return;
        readyUs = simulation.elapsedUs;
        simulation.stop();
      };
    },
  });
  return 10_000 * Math.ceil(readyUs / 10_000);
}
