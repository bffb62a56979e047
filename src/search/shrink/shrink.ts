import { propertyNamed } from '../../scenario/checks/property-names.ts';
import { runScenario } from '../../scenario/run/run.ts';
import { isFailure, type RunResult } from '../../scenario/run/run-result.ts';
import { parseDurationUs } from '../../scenario/spec/units.ts';
import type { Fault } from '../../sim/faults/fault.ts';
import {
  compileDocument,
  nodeNames,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import {
  withBitingFaults,
  withExplicitCore,
  withExplicitFaults,
  withExplicitOperations,
} from '../documents/explicit.ts';
import { CampaignError } from '../campaign/seeds.ts';
import { failuresFirst, type Failure } from '../campaign/signature.ts';
import { displayName } from '../../util/aliases.ts';
import { necessityOf, type FaultNecessity } from './necessity.ts';
import {
  calmNetwork,
  shrinkConfiguration,
  shrinkDuration,
  shrinkFaults,
  shrinkNodes,
  shrinkOperations,
  shrinkWorkload,
  withoutAnyFault,
  type Pass,
} from './passes.ts';
import { withoutOperationsAtOtherMoments } from './other-moments.ts';
import { shrinkCore } from './shrink-core.ts';
import { nameTargets, roundTimes } from './simplify.ts';
import { Trials, type Trial, type TrialLimits } from './trials.ts';
import { untangle } from './untangle.ts';
import { nearestTwin, type PassingTwin } from './twin.ts';

export interface ShrinkOptions {
  readonly subject: Subject;
  readonly seed: string;
  /** The recorded schedule; null: what the scenario says and its nemesis draws. */
  readonly schedule?: readonly Fault[] | null;
  /** Which failure; null: the one to blame first, and a declared violation only where there is no other. */
  readonly signature?: string | null;
  /** `explainMs` is as long as `maxMs` when nobody says. */
  readonly limits?: Partial<TrialLimits>;
  /** Also find the necessity and slack of each fault and the nearest passing twin. Default true. */
  readonly explain?: boolean;
  readonly onStep?: (size: ShrinkSize, runs: number) => void;
  /** Called with what is known so far whenever it is more: for whoever may end the search in the middle. */
  readonly onFound?: (found: ShrinkFindings) => void;
}

interface ShrinkSize {
  readonly faults: number;
  /** Operations before the heal. */
  readonly operations: number;
  readonly clients: number;
  readonly servers: number;
  readonly durationUs: number;
  readonly events: number;
}

/** What shrinking found, as plain data. */
export interface ShrinkFindings {
  readonly seed: string;
  readonly failure: Failure;
  readonly document: ScenarioDocument;
  /** Of the shrunk run. */
  readonly hash: string;
  readonly before: ShrinkSize;
  readonly after: ShrinkSize;
  /** No single fault, operation, client or server can go; false: the budget was spent before that was shown. */
  readonly minimal: boolean;
  readonly runs: number;
  readonly elapsedMs: number;
  readonly necessity: readonly FaultNecessity[];
  /** The targets and effects of each fault in the shrunk run. */
  readonly reports?: RunResult['faults'];
  readonly twin: PassingTwin | null;
  /** False: the time ended before all was explained, or no explanation was asked for. */
  readonly explained: boolean;
}

/** What was found, and of what. */
export interface ShrunkRun extends ShrinkFindings {
  readonly subject: Subject;
}

export interface ShrinkResult extends ShrunkRun {
  /** The shrunk run. */
  readonly result: RunResult;
}

const DEFAULT_LIMITS = { maxRuns: 4_000, maxMs: 45_000 };
const MAX_ROUNDS = 8;

/** Coarse to fine: what makes runs short comes first, what makes them readable last. */
const PASSES: readonly Pass[] = [
  withoutAnyFault,
  untangle,
  shrinkDuration,
  shrinkCore,
  shrinkConfiguration,
  shrinkFaults,
  shrinkOperations,
  shrinkWorkload,
  shrinkNodes,
  nameTargets,
  roundTimes,
  shrinkDuration,
];

/**
 * The smallest scenario found in which the same failure (the same signature) comes back under the same seed, with its
 * schedule and operations written out. @throws CampaignError when the run does not fail.
 */
export function shrink(options: ShrinkOptions): ShrinkResult {
  const { subject, seed } = options;
  const first = runScenario(compileDocument(subject), { seed, schedule: options.schedule ?? null });
  const violations = failuresFirst(first);
  const wanted = options.signature ?? null;
  const failure =
    wanted === null
      ? violations[0]
      : violations.find(({ signature, property }) =>
          [signature, property].some((name) => displayName(name) === displayName(wanted)),
        );
  if (failure === undefined)
    throw new CampaignError(
      violations.length === 0
        ? `${subject.document.name} seed ${seed} violates nothing: there is nothing to shrink`
        : `${subject.document.name} seed ${seed} does not violate ${wanted ?? ''}; it violates ${violations.map(({ signature }) => signature).join(', ')}`,
    );
  const maxMs = options.limits?.maxMs ?? DEFAULT_LIMITS.maxMs;
  const limits = { ...DEFAULT_LIMITS, explainMs: maxMs, ...options.limits };
  const whole = withExplicitFaults(subject.document, first.schedule);
  const before = sizeOf(withExplicitOperations(whole, first), first);
  const unexplained = { necessity: [], twin: null, explained: false };
  const trials = new Trials(
    subject,
    seed,
    {
      document: (options.schedule ?? null) === null ? subject.document : whole,
      failure,
      result: first,
    },
    limits,
    (now) => {
      const found = foundBy(now, now.best, before);
      options.onFound?.({ ...found, minimal: false, ...unexplained });
    },
  );
  let document = calmNetwork(
    explicitStart(withExplicitCore(subject.document, first), first, trials),
    trials,
  );
  let minimal = false;
  for (let round = 0; round < MAX_ROUNDS && !minimal && !trials.exhausted; round += 1) {
    const earlier = JSON.stringify(document);
    for (const pass of PASSES) {
      document = pass(document, trials);
      options.onStep?.(sizeOf(document, null), trials.runs);
    }
    if (JSON.stringify(document) !== earlier) continue;
    // A whole round without a change has tried to remove every single item.
    document = withoutOperationsAtOtherMoments(document, trials);
    minimal = JSON.stringify(document) === earlier && !trials.exhausted;
  }
  trials.beginExplaining();
  const last = finalTrial(tidied({ ...document, seed }), trials);

  const found = { ...foundBy(trials, last, before), minimal, reports: last.result.faults };
  options.onFound?.({ ...found, ...unexplained });
  const explanation =
    (options.explain ?? true)
      ? explain(last.document, trials, (necessity) => {
          options.onFound?.({ ...found, ...unexplained, necessity });
        })
      : unexplained;
  return {
    ...found,
    ...explanation,
    subject,
    result: last.result,
    runs: trials.runs,
    elapsedMs: trials.elapsedMs(),
  };
}

function explain(
  document: ScenarioDocument,
  trials: Trials,
  onPart: (necessity: readonly FaultNecessity[]) => void,
): Pick<ShrinkFindings, 'necessity' | 'twin' | 'explained'> {
  const { necessity, finished } = necessityOf(document, trials, onPart);
  const twin = nearestTwin(document, necessity, trials);
  return { necessity, twin, explained: finished && !trials.isTimeUp };
}

/** The smallest document in its final form; as it was found when there is no time to run that. */
function finalTrial(document: ScenarioDocument, trials: Trials): Trial {
  const last = trials.run(document);
  if (last === null) return trials.best;
  const candid = withSeenDeclarations(document, last.result);
  return candid === document ? last : (trials.run(candid) ?? last);
}

function foundBy(
  trials: Trials,
  { document, failure, result }: Trial,
  before: ShrinkSize,
): Omit<ShrinkFindings, 'minimal' | 'necessity' | 'twin' | 'explained'> {
  return {
    seed: trials.seed,
    failure: failure ?? trials.best.failure!,
    document,
    hash: result.hash,
    before,
    after: sizeOf(document, result),
    runs: trials.runs,
    elapsedMs: trials.elapsedMs(),
  };
}

/** Schedule and operations written out, as far as the failure survives that. */
function explicitStart(
  document: ScenarioDocument,
  first: RunResult,
  trials: Trials,
): ScenarioDocument {
  // A schedule that nothing of reproduces it (some draw goes by the nemesis itself) is left to the nemesis.
  const start =
    [withBitingFaults(document, first), withExplicitFaults(document, first.schedule)].find((one) =>
      trials.fails(one),
    ) ?? document;
  const scripted = withExplicitOperations(start, first);
  return trials.fails(scripted) ? scripted : start;
}

/** Without declared violations that the smallest run does not show any more: each would be a failure of its own. */
function withSeenDeclarations(
  document: ScenarioDocument,
  { properties }: RunResult,
): ScenarioDocument {
  const gone = new Set(
    properties
      .filter((one) => one.declared === 'violated' && isFailure(one))
      .map(({ name }) => name),
  );
  if (gone.size === 0) return document;
  const kept = Object.entries(document.properties ?? {}).filter(
    ([name]) => !gone.has(name) && !gone.has(propertyNamed(name)),
  );
  return tidied({ ...document, properties: Object.fromEntries(kept) });
}

/** Without sections that say nothing. */
function tidied(document: ScenarioDocument): ScenarioDocument {
  const entries = Object.entries(document as Record<string, unknown>).filter(
    ([, value]) =>
      !(typeof value === 'object' && value !== null && Object.keys(value).length === 0),
  );
  return Object.fromEntries(entries) as unknown as ScenarioDocument;
}

function sizeOf(document: ScenarioDocument, result: RunResult | null): ShrinkSize {
  const { topology, script, faults = [], nemesis, duration } = document;
  return {
    // Where the nemesis was left to draw them, the run knows how many there were.
    faults: nemesis === undefined ? faults.length : (result?.schedule ?? faults).length,
    operations: (script ?? []).length,
    clients: nodeNames(topology.clients, 'c').length,
    servers: nodeNames(topology.servers, 'n').length,
    durationUs: parseDurationUs(duration),
    events: result?.events ?? 0,
  };
}
