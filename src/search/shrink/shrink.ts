// Overview: Shrinks a failing run to a small scenario with the same bug (`original-bug.ts`). The
// passes of `shrink-protocol.ts` remove or simplify parts, `chance/` replaces random draws with
// their outcomes, and `trials.ts` reruns each candidate. `necessity.ts` and `nearest-passing-run.ts`
// then explain the result. A subject whose runs are slow brings a `Shrinker` that needs few.

import {
  expandNames,
  parseDurationUs,
  parseRunId,
  describeInjection,
  runScenario,
  type ExperimentResult,
  type PropertyResult,
  type RunResult,
  type RunSubject,
  type Scenario,
  DETECTION_TIME,
} from '../../scenario/index.ts';
import type { Fault } from '../../sim/index.ts';
import {
  compileDocument,
  getRunSubject,
  withDocument,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import {
  withExplicitExperiment,
  withExplicitFaults,
  withExplicitOperations,
} from '../documents/explicit.ts';
import { findKeptRun, type CampaignResult } from '../campaign/campaign.ts';
import { isSameFailure, type Bucket } from '../campaign/bucket.ts';
import { CampaignError } from '../campaign/seeds.ts';
import { formatIdentity } from '../campaign/identity.ts';
import { coversSignature, listViolationsByPriority, type Failure } from '../campaign/signature.ts';
import { withPlannedFaults } from '../documents/planned-faults.ts';
import type { SettingDifference } from '../documents/differences.ts';
import { toSnapshot, type Snapshot } from '../documents/snapshot.ts';
import { listChance } from './chance/list-chance.ts';
import { measureActiveSize, type ActiveSize } from './idle-time.ts';
import { analyzeNecessity, analyzeNeed, type FaultNecessity } from './necessity.ts';
import { shrinkProtocol } from './shrink-protocol.ts';
import { MAX_EVENTS, MAX_RUNS, Trials, type Trial, type TrialLimits } from './trials.ts';
import { findNearestPassingRun, type NearestPassingRun } from './nearest-passing-run.ts';
import type { Operation } from '../../history/index.ts';
import type { ShrinkableSubject } from './shrinker.ts';
import { finishRun } from '../campaign/search-runs.ts';
import { createRuns } from '../campaign/campaign-subject.ts';

export interface ShrinkOptions {
  readonly subject: Subject;
  readonly seed: string;
  /** The recorded fault schedule, or null to use the scenario's faults and nemesis. */
  readonly schedule?: readonly Fault[] | null;
  /**
   * The failure to shrink, by its name, signature or property. Defaults to the first unexpected violation, or
   * else the first expected one.
   */
  readonly signature?: string | null;
  /**
   * By default only the work is limited. `explainMs` defaults to `maxMs`. Without a time limit, the
   * explanation for services only says whether each fault is required.
   */
  readonly limits?: Partial<TrialLimits>;
  /** Also analyses each remaining fault and finds the nearest passing run. Defaults to true. */
  readonly explain?: boolean;
  /** If runs are costly, the explanation only says whether each fault is required. @internal */
  readonly isBrief?: boolean | undefined;
  /** Keeps the servers and the configuration of a protocol, so that the result is the same system. */
  readonly keepSystem?: boolean;
  readonly onStep?: (size: ShrinkSize, runs: number) => void;
  /** Called with each improved result, so that the caller can abort the search and keep it. */
  readonly onFound?: (found: ShrinkFindings) => void;
}

/** Only the final result for a protocol has the size without idle time. */
interface ShrinkSize extends Partial<ActiveSize> {
  readonly faults: number;
  /** Number of operations before the faults heal. */
  readonly operations: number;
  readonly clients: number;
  readonly servers: number;
  readonly durationUs: number;
  readonly events: number;
}

/** The result of shrinking, as serializable data. */
export interface ShrinkFindings {
  readonly seed: string;
  /** The name of the original run, if it was a planned run or an experiment. */
  readonly runName?: string;
  /** Describes the faults of a planned run that shrinking has kept, if it has kept any. */
  readonly injected?: string;
  /** Present if the run is an experiment, which is minimal as it is. @internal */
  readonly experiment?: ExperimentResult & { readonly violation: PropertyResult };
  readonly failure: Failure;
  readonly document: ScenarioDocument;
  /** The evidence for the failure in the shrunk run. */
  readonly because?: readonly string[];
  /** The operations that the evidence refers to. @internal */
  readonly witness?: readonly Operation[];
  /** The other properties that the shrunk run violates unexpectedly. @internal */
  readonly alsoViolated?: readonly string[];
  /** The scenario of the original run, unless it is the same. @internal */
  readonly original?: Snapshot;
  /** The trace hash of the original run. */
  readonly originalHash?: string;
  /** The trace hash of the shrunk run. */
  readonly hash: string;
  readonly before: ShrinkSize;
  readonly after: ShrinkSize;
  /**
   * True if no single fault, operation, client or server can be removed (for services: no single
   * fault). False if the budget ran out before that was shown.
   */
  readonly minimal: boolean;
  /** The settings and the ids of the faults that still depend on the seed. Absent for services. */
  readonly chance?: readonly string[];
  /** Set if the code without the bug is known, and passes the shrunk scenario. */
  readonly passesWithCorrectCode?: boolean;
  /** The settings that shrinking changed, each with its value before and after. */
  readonly changedSettings?: readonly SettingDifference[];
  /** The reason why the search or its analysis ended. `work` counts events and the checker's steps. */
  readonly stoppedBy?: 'runs' | 'work' | 'time' | 'interrupted';
  /** The limit on runs, if it ended the search. */
  readonly reachedMaxRuns?: number;
  readonly runs: number;
  readonly elapsedMs: number;
  readonly necessity: readonly FaultNecessity[];
  /** The targets and effects of each fault in the shrunk run. */
  readonly reports?: RunResult['faults'];
  /** Details of each fault's effect by fault id, such as the file change at which it struck. */
  readonly words?: Readonly<Record<string, string>>;
  readonly twin: NearestPassingRun | null;
  /** False if the explanation was not requested or did not finish in time. */
  readonly explained: boolean;
}

/** The result of shrinking, with the original scenario. */
export interface ShrunkRun extends ShrinkFindings {
  readonly subject: Subject;
}

export interface ShrinkResult extends ShrunkRun {
  /** The shrunk run. */
  readonly result: RunResult;
}

/** The defaults count work, so that the result does not depend on the machine. */
function resolveLimits(
  { searchSettings = {} }: RunSubject,
  given: Partial<TrialLimits> = {},
): TrialLimits {
  const maxMs = given.maxMs ?? Infinity;
  const { maxShrinkRuns: maxRuns = MAX_RUNS, maxShrinkEvents = MAX_EVENTS } = searchSettings;
  const maxEvents = given.maxRuns === undefined ? maxShrinkEvents : Infinity;
  return { maxRuns, maxEvents, maxMs, explainMs: maxMs, ...given };
}

/** The first violation of an invariant needs nothing that follows it. */
function stopAtFailure(
  written: Subject,
  complete: RunResult,
  { property }: Failure,
  run: (scenario: Scenario) => RunResult,
): { subject: Subject; first: RunResult } {
  const { scenario, world } = complete;
  const isStoppable =
    scenario.runsToEnd === undefined &&
    !scenario.subject.selfDriven &&
    !world.isStoppedByViolation &&
    world.violations[0]?.invariant === property &&
    !Object.values(scenario.declared).includes('violated');
  if (!isStoppable) return { subject: written, first: complete };
  const subject = withDocument(written, { ...written.document, runToEnd: false });
  return { subject, first: run(compileDocument(subject)) };
}

/**
 * Finds the smallest scenario that fails with the same signature and seed. Its faults and
 * operations are explicit.
 * @throws CampaignError if the run does not fail.
 */
export function shrink(options: ShrinkOptions): ShrinkResult {
  return shrinkRun(options, true);
}

/** @param defersConfirmation Whether costly runs keep their shortcuts until the result is known. */
function shrinkRun(options: ShrinkOptions, defersConfirmation: boolean): ShrinkResult {
  const { subject: written, seed } = options;
  const planned = withPlannedFaults(written, seed, options.schedule ?? null);
  if (planned !== null) {
    const withOrigin = <Found extends ShrinkFindings>(found: Found): Found => {
      const kept = (found.document.faults ?? []).map(({ id }) => ({ id, effect: 1 }));
      const injected = describeInjection({ ...planned, faults: found.reports ?? kept });
      return { ...found, runName: seed, ...(injected !== null && { injected }) };
    };
    const onFound = (found: ShrinkFindings): void => options.onFound?.(withOrigin(found));
    return withOrigin(shrink({ ...options, ...planned, schedule: null, onFound }));
  }
  const scenario = compileDocument(written);
  const isExperiment = scenario.experiment !== undefined;
  const own = isExperiment ? undefined : (scenario.subject as ShrinkableSubject).createShrinker?.();
  const startMs = performance.now();
  const runs = own ?? createRuns(scenario.subject);
  const isDeferred = defersConfirmation && scenario.subject.searchSettings?.isCostly === true;
  const runOptions = { seed, schedule: isExperiment ? null : (options.schedule ?? null) };
  const run = (one: Scenario): RunResult =>
    isDeferred
      ? finishRun(runs.run(one, runOptions, () => false))
      : runScenario(one, { ...runOptions, ...(own && { prepare: own.prepareOriginal }) });
  const complete = run(scenario);
  const violations = listViolationsByPriority(complete);
  const wanted = options.signature ?? null;
  const failure =
    wanted === null
      ? violations[0]
      : (violations.find((one) => formatIdentity(one) === wanted) ??
        violations.find(({ signature, property }) =>
          [signature, property].some((name) => coversSignature(wanted, name)),
        ));
  if (failure === undefined && isDeferred) return shrinkRun(options, false);
  if (failure === undefined)
    throw new CampaignError(
      violations.length === 0
        ? `${written.document.name} seed ${seed} has no violation, so there is nothing to shrink`
        : `${written.document.name} seed ${seed} does not violate ${wanted ?? ''}; it violates ${violations.map(({ signature }) => signature).join(', ')}`,
    );
  if (isExperiment) {
    const elapsedMs = performance.now() - startMs;
    return { ...keepExperiment(written, seed, complete, failure), result: complete, elapsedMs };
  }
  const { subject, first } = stopAtFailure(written, complete, failure, run);
  const limits = resolveLimits(scenario.subject, options.limits);
  const whole = withExplicitFaults(subject.document, first.schedule);
  const before = measureSize(withExplicitOperations(whole, first), first);
  const original = toSnapshot({ ...written.document, seed });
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
      const found = collectFindings(now, now.best, before, first);
      options.onFound?.({ ...found, original, minimal: false, ...unexplained });
    },
    runs,
  );
  trials.confirmsFailures = !isDeferred;
  const onStep = (document: ScenarioDocument): void =>
    options.onStep?.(measureSize(document, null), trials.runs);
  const { last, minimal, required } = own?.shrink(whole, trials) ?? {
    ...shrinkProtocol(subject, first, trials, { ...options, onStep }),
    required: [],
  };
  if (isDeferred && !isReproducible(last.result)) return shrinkRun(options, false);

  const stoppedBy = minimal ? null : trials.stoppedBy;
  const reports = last.result.faults;
  const details = reports.flatMap(({ id, words }) =>
    words === undefined ? [] : [[id, words] as const],
  );
  const found = {
    ...collectFindings(trials, last, before, first),
    minimal,
    after: {
      ...measureShrunkSize(last.document, last.result),
      ...(own === undefined && measureActiveSize(last, trials)),
    },
    ...(stoppedBy !== null && { stoppedBy }),
    ...(stoppedBy === 'runs' && { reachedMaxRuns: limits.maxRuns }),
    ...(own === undefined && { chance: listChance(last.document) }),
    ...(trials.bug.passesWithCorrectCode(last.document) && { passesWithCorrectCode: true }),
    original,
    originalHash: complete.hash,
    reports,
    words: Object.fromEntries(details),
  };
  const brief = { ...unexplained, necessity: required };
  options.onFound?.({ ...found, ...brief });
  const explanation =
    options.explain === false
      ? brief
      : own !== undefined && limits.explainMs === Infinity
        ? { ...brief, explained: minimal }
        : explain(last.document, trials, options.isBrief === true, (necessity) => {
            options.onFound?.({ ...found, ...unexplained, necessity });
          });
  return {
    ...found,
    ...explanation,
    subject,
    result: last.result,
    runs: trials.runs,
    elapsedMs: trials.elapsedMs(),
  };
}

/** Repeats a run without shortcuts, as a replay does. */
function isReproducible({ scenario, seed, hash }: RunResult): boolean {
  return runScenario(scenario, { seed, judgeBug: false }).hash === hash;
}

/**
 * Returns what {@link shrink} would for a bucket, if the campaign has kept its experiment. A
 * resumed campaign has not.
 */
export function findKeptExperiment(campaign: CampaignResult, bucket: Bucket): ShrunkRun | null {
  const run = findKeptRun(campaign, bucket)?.experimentRun;
  const failure = run?.failures.find((one) =>
    isSameFailure(bucket, { ...one, scenario: bucket.scenario }),
  );
  const original = campaign.subjects.find(({ document }) => document.name === bucket.scenario)!;
  const { kind, seed } = parseRunId(bucket.seed, getRunSubject(original));
  if (run === undefined || failure?.violated !== true || kind !== 'experiment') return null;
  const document = withExplicitExperiment(original.document, run.experiment.experiment);
  const subject = withDocument(original, { ...document, seed });
  return { ...keepExperiment(subject, seed, run, failure), runName: bucket.seed };
}

/** An experiment has two requests or one fault, so nothing can be removed. */
function keepExperiment(
  subject: Subject,
  seed: string,
  run: Pick<RunResult, 'hash' | 'events' | 'properties' | 'experiment'>,
  failure: Failure,
): ShrunkRun {
  const document = { ...subject.document, seed };
  const size = { ...measureSize(document, null), events: run.events };
  const violation = run.properties.find(({ name }) => name === failure.property)!;
  return {
    subject,
    seed,
    hash: run.hash,
    failure,
    document,
    experiment: { ...run.experiment!, violation },
    before: size,
    after: size,
    runs: 1,
    elapsedMs: 0,
    minimal: true,
    explained: true,
    necessity: [],
    twin: null,
  };
}

function explain(
  document: ScenarioDocument,
  trials: Trials,
  isBrief: boolean,
  onPart: (necessity: readonly FaultNecessity[]) => void,
): Pick<ShrinkFindings, 'necessity' | 'twin' | 'explained' | 'stoppedBy'> {
  const isFull = !isBrief || !trials.isCostly;
  const { necessity, finished } = (isFull ? analyzeNecessity : analyzeNeed)(
    document,
    trials,
    onPart,
  );
  const twin = isFull ? findNearestPassingRun(document, necessity, trials) : null;
  const stoppedBy = trials.stoppedBy ?? trials.reachedLimit;
  const explained = finished && !trials.exhausted;
  return { necessity, twin, explained, ...(stoppedBy !== null && { stoppedBy }) };
}

function collectFindings(
  trials: Trials,
  { document, failure, result }: Trial,
  before: ShrinkSize,
  first: RunResult,
): Omit<ShrinkFindings, 'minimal' | 'necessity' | 'twin' | 'explained'> {
  return {
    seed: trials.seed,
    failure: failure ?? trials.best.failure!,
    document,
    changedSettings: trials.bug.listChangedSettings(document),
    ...collectEvidence(result, failure?.property),
    hash: result.hash,
    before: needsFinalOperations(result) ? { ...before, operations: first.history.length } : before,
    after: measureShrunkSize(document, result),
    runs: trials.runs,
    elapsedMs: trials.elapsedMs(),
  };
}

function measureSize(document: ScenarioDocument, result: RunResult | null): ShrinkSize {
  const { topology, script, workload, faults = [], nemesis, duration } = document;
  const { script: generated } =
    workload === undefined || result === null ? {} : withExplicitOperations(document, result);
  return {
    // If faults or operations are still generated, only the run knows their number.
    faults: nemesis === undefined ? faults.length : (result?.schedule ?? faults).length,
    operations: (generated ?? script ?? []).length,
    clients: expandNames(topology.clients, 'c').length,
    servers: expandNames(topology.servers, 'n').length,
    durationUs: parseDurationUs(duration),
    events: result?.events ?? 0,
  };
}

/** If the violation is in the final operations, which no script lists, the run needs them too. */
function needsFinalOperations({ history, properties, scenario }: RunResult): boolean {
  return properties.some(
    ({ verdict, operations }) =>
      verdict === 'violated' &&
      operations.some((index) => history.operation(index).invokeTimeUs >= scenario.durationUs),
  );
}

function measureShrunkSize(document: ScenarioDocument, result: RunResult): ShrinkSize {
  const size = measureSize(document, result);
  return needsFinalOperations(result) ? { ...size, operations: result.history.length } : size;
}

function collectEvidence(
  { properties, history }: RunResult,
  property: string | undefined,
): Pick<ShrinkFindings, 'because' | 'witness' | 'alsoViolated'> {
  const main = properties.find(({ name }) => name === property);
  return {
    because: main?.because.filter((_, at) => main.reasons?.[at]?.kind !== DETECTION_TIME) ?? [],
    witness: main?.operations.map((index) => history.operation(index)) ?? [],
    alsoViolated: properties
      .filter((one) => one !== main && one.verdict === 'violated' && one.declared === 'holds')
      .map(({ name }) => name),
  };
}
