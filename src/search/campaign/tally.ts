import {
  getOutcome,
  listMissedFaults,
  type PropertyResult,
  type PropertyVerdict,
  type RunResult,
} from '../../scenario/index.ts';
import { compareText, omit } from '../../util/index.ts';
import {
  addBucket,
  createBucket,
  keyBySignature,
  listBuckets,
  toBucketKey,
  type Bucket,
} from './bucket.ts';
import { measureCoverage, mergeCoverage, type CoverageTally } from './coverage-tally.ts';
import {
  addExemptions,
  countExcused,
  mergeExemptions,
  type ExemptionTally,
} from './exemption-tally.ts';
import { measureExperiments, mergeExperiments, type ExperimentTally } from './experiment-tally.ts';
import { addOwnMarks, mergeOwnMarks, type MarkTally } from './mark-tally.ts';
import { addMetrics, mergeMetrics, type MetricTallies } from './metric-tally.ts';
import { mergeOutages, type OutageTallies } from './outage-tally.ts';
import { mergeBranches, type BranchTally } from './branch-tally.ts';
import { isKnown, type KnownFailure } from './known-failure.ts';
import { addLimits, mergeLimits, type LimitTally } from './limit-tally.ts';
import { measurePlanProgress, mergePlanProgress, type PlanTally } from './plan-tally.ts';
import { addScenarioCounts, hasFaultMetWork, type ScenarioTally } from './scenario-tally.ts';
import type { RunReport } from './seed-runner.ts';
import { isIndependent } from './signature.ts';
import { mergeSmallRuns, type SmallRunTally } from './small-run-tally.ts';
import {
  addMissedFaults,
  hasMissedFault,
  mergeMissedFaults,
  type MissedFaultTally,
} from './missed-fault-tally.ts';
import { getTallies } from './campaign-subject.ts';

interface FaultCount {
  /**
   * `drawn` counts scheduled faults, `began` those that started and found a target, and `bit`
   * those that had an effect. `effect` sums their effects.
   */
  drawn: number;
  began: number;
  bit: number;
  effect: number;
}

interface OperationTally {
  ok: number;
  fail: number;
  info: number;
  okDuringFaults: number;
}

/**
 * Number of runs by verdict. `notJudged` counts the runs in which the property was not
 * checked, and `cutShort` those within `inconclusive` that ended before it was decided.
 */
export type VerdictCounts = Partial<Record<PropertyVerdict | 'notJudged' | 'cutShort', number>>;

/** A run that ended without a verdict, for a reason other than a node's crash. */
export interface RunError {
  readonly scenario: string;
  readonly seed: string;
  readonly name: string;
  readonly message: string;
}

/**
 * The sum of any number of runs, as serializable data of bounded size. Merging is commutative and
 * associative, so the result does not depend on workers, shards or resuming.
 */
export interface Tally
  extends
    LimitTally,
    BranchTally,
    CoverageTally,
    PlanTally,
    SmallRunTally,
    ExperimentTally,
    ExemptionTally,
    MarkTally,
    MissedFaultTally,
    ScenarioTally {
  runs: number;
  passed: number;
  failed: number;
  inconclusive: number;
  /** Number of passed runs in which some property was not exercised. */
  vacuous: number;
  events: number;
  virtualUs: number;
  verified: number;
  operations: Record<string, OperationTally>;
  faults: Record<string, FaultCount>;
  /** Number of runs that reached each mark. */
  marks: Record<string, number>;
  /** Verdict counts, keyed by `scenario/property`. */
  verdicts: Record<string, VerdictCounts>;
  buckets: Record<string, Bucket>;
  /** The other new violations of the failed runs. Missing if there were none. */
  alsoViolated?: Record<string, Bucket>;
  /** The known failures, which did not fail a run. Missing if there were none. */
  known?: Record<string, Bucket>;
  errors: RunError[];
  errorCount: number;
  divergences: string[];
  divergenceCount: number;
  /** The first few inconclusive runs, with their reasons. */
  undecided: RunError[];
  /**
   * The number of runs that exhausted the heap of a new worker, and the first few. Missing if there
   * were none.
   */
  outOfMemory?: { runs: number; readonly first: RunError[] };
  /** The hashes of the covered pairs of outcomes (see `PairCoverage`). */
  pairs: Record<string, 1>;
  /** Missing unless the plan collects metrics. */
  figures?: MetricTallies;
  /** Missing unless a scenario has scheduled faults. @internal */
  outages?: OutageTallies;
}

/** Maximum number of errors or divergences that are stored. All of them are counted. */
const MAX_EXAMPLES = 10;

export function emptyTally(): Tally {
  return {
    runs: 0,
    passed: 0,
    failed: 0,
    inconclusive: 0,
    vacuous: 0,
    events: 0,
    virtualUs: 0,
    verified: 0,
    operations: {},
    faults: {},
    marks: {},
    verdicts: {},
    buckets: {},
    errors: [],
    errorCount: 0,
    divergences: [],
    divergenceCount: 0,
    undecided: [],
    pairs: {},
  };
}

/** Returns true if a run violated a property, diverged or could not be checked. */
export function hasFailure({ failed, divergenceCount, errorCount }: Tally): boolean {
  return failed + divergenceCount + errorCount > 0;
}

export function addError(tally: Tally, error: RunError): void {
  tally.runs += 1;
  tally.errorCount += 1;
  addScenarioCounts(tally, error.scenario, { runs: 1 });
  addExamples(tally.errors, [error], formatRunName);
}

export function addOutOfMemory(tally: Tally, run: RunError): void {
  mergeTally(tally, {
    ...emptyTally(),
    runs: 1,
    inconclusive: 1,
    scenarios: { [run.scenario]: { runs: 1, undecided: 1 } },
    outOfMemory: { runs: 1, first: [run] },
  });
}

/** Adds an inconclusive run that produced no report. */
export function addUndecided(tally: Tally, error: RunError): void {
  tally.runs += 1;
  tally.inconclusive += 1;
  addScenarioCounts(tally, error.scenario, { runs: 1, undecided: 1 });
  addExamples(tally.undecided, [error], formatRunName);
}

/**
 * Adds one run, except for its {@link Tally.pairs} and branches. A known failure does not fail the run, and does
 * not hide its other failures.
 */
export function addReport(
  tally: Tally,
  scenario: string,
  report: RunReport,
  known: readonly KnownFailure[] = [],
): void {
  const { result } = report;
  tally.runs += 1;
  tally.events += result.events;
  tally.virtualUs += result.virtualUs;
  if (report.verified) tally.verified += 1;
  mergeExperiments(tally, measureExperiments(scenario, report));
  if (result.experiment === undefined) addCoverage(tally, scenario, report);
  const { unsupported } = result;
  const notes = getTallies(result.scenario.subject).listNotes?.(result) ?? result.notes;
  addLimits(tally, scenario, report.seed, { unsupported, notes });
  addExemptions(tally, scenario, report.seed, result);
  addOwnMarks(tally, scenario, report);
  const properties = listCountedProperties(result);
  addVerdicts(tally.verdicts, scenario, properties);
  // Another seed may exercise what this one did not, so that is decided for the whole campaign.
  const undecided = findUndecided(properties);
  const hasFailed = addViolations(tally, scenario, report, known);
  addScenarioCounts(tally, scenario, {
    runs: 1,
    ...countExcused(result),
    ...(!hasFaultMetWork(result) && { undisturbed: 1 }),
    operations: [...result.operations.values()].reduce((sum, { ok }) => sum + ok, 0),
    faults: result.faults.filter(({ effect }) => effect > 0).length,
  });
  if (hasFailed) tally.failed += 1;
  else if (undecided !== undefined) {
    tally.inconclusive += 1;
    addScenarioCounts(tally, scenario, { runs: 0, undecided: 1 });
    const { name, sentence } = undecided;
    addExamples(
      tally.undecided,
      [{ scenario, seed: report.seed, name, message: sentence }],
      formatRunName,
    );
  } else {
    tally.passed += 1;
    if (result.experiment?.isCovered === false) mergeExperiments(tally, { notCarriedOut: 1 });
    if (hasMissedFault({ properties })) mergeMissedFaults(tally, { missedFault: 1 });
    if (getOutcome(properties) === 'inconclusive') {
      tally.vacuous += 1;
      addScenarioCounts(tally, scenario, { runs: 0, vacuous: 1 });
    }
  }
  if (report.divergence !== null) {
    tally.divergenceCount += 1;
    addExamples(tally.divergences, [report.divergence], (text) => text);
  }
}

/**
 * Returns the property that makes a run inconclusive. One that was cut short has another cause. So
 * has an expected violation that another one prevented: a campaign needs it only in some run.
 */
export function findUndecided(properties: readonly PropertyResult[]): PropertyResult | undefined {
  const hasViolation = properties.some(({ verdict }) => verdict === 'violated');
  return properties.find(
    ({ verdict, cutShort, declared }) =>
      verdict === 'inconclusive' && cutShort !== true && !(hasViolation && declared === 'violated'),
  );
}

/** Returns true if some violation is new. The first of those stands for the run. */
function addViolations(
  tally: Tally,
  scenario: string,
  report: RunReport,
  known: readonly KnownFailure[],
): boolean {
  let hasFailed = false;
  let afterKnown: string | undefined;
  for (const failure of report.failures.filter(({ violated }) => violated)) {
    const bucket = createBucket(scenario, report, failure);
    // Without a known failure before it, a secondary violation follows from the new one.
    const followsNew = failure.isSecondary === true && afterKnown === undefined;
    if (!followsNew && isKnown(known, scenario, failure)) {
      addBucket((tally.known ??= {}), bucket);
      afterKnown ??= failure.property;
      continue;
    }
    const isLeading = !hasFailed || isIndependent(report.result, failure);
    addBucket(isLeading ? tally.buckets : (tally.alsoViolated ??= {}), {
      ...bucket,
      ...(afterKnown !== undefined && { afterKnown }),
    });
    hasFailed = true;
  }
  return hasFailed;
}

/** Lists the buckets, and then the violations that only occurred after those. */
export function listNewFailures({ buckets, alsoViolated = {} }: Tally): Bucket[] {
  const leading = new Set(Object.values(buckets).map(toBucketKey));
  const others = listBuckets({ buckets: alsoViolated });
  return [...listBuckets({ buckets }), ...others.filter((one) => !leading.has(toBucketKey(one)))];
}

/** Adds what the clients and the faults of a run exercised. An experiment replaces both. */
function addCoverage(tally: Tally, scenario: string, report: RunReport): void {
  const { result } = report;
  for (const [f, counts] of result.operations)
    addCounts((tally.operations[f] ??= { ok: 0, fail: 0, info: 0, okDuringFaults: 0 }), counts);
  // The plan's coverage accounts for a planned fault that missed.
  const missed = listMissedFaults(result);
  addFaults(
    tally.faults,
    result.faults.filter(({ id }) => !missed.includes(id)),
  );
  mergePlanProgress(tally, measurePlanProgress(scenario, result));
  addMissedFaults(tally, scenario, result);
  addMarks(tally.marks, report.marks);
  mergeCoverage(tally, measureCoverage(scenario, result));
  if (report.outages !== undefined) mergeOutages((tally.outages ??= {}), report.outages);
  if (report.figures !== undefined)
    addMetrics((tally.figures ??= {}), scenario, report.seed, report.figures);
}

/** An experiment exercises only its own check, so no other property passes because of it. */
function listCountedProperties({ properties, experiment }: RunResult): readonly PropertyResult[] {
  if (experiment === undefined) return properties;
  return properties.flatMap((property) => {
    const { name, verdict } = property;
    if (name !== experiment.experiment.check)
      return verdict === 'violated' || verdict === 'inconclusive' ? property : [];
    // A limit of the simulator stays inconclusive, however many other experiments are carried out.
    return experiment.isCovered || verdict === 'inconclusive'
      ? property
      : { ...omit(property, 'notJudged'), verdict: 'vacuous' };
  });
}

const BUCKET_FIELDS = ['buckets', 'alsoViolated', 'known'] as const;

/** A sum keys its buckets by identity. Programs read those of a result as `scenario signature`. */
export function finishTally(sum: Tally): Tally {
  const tally = { ...sum };
  for (const key of BUCKET_FIELDS)
    if (sum[key] !== undefined) tally[key] = keyBySignature(sum[key]);
  return tally;
}

export function mergeTally(total: Tally, part: Tally): void {
  for (const key of [
    'runs',
    'passed',
    'failed',
    'inconclusive',
    'vacuous',
    'events',
    'virtualUs',
    'verified',
    'errorCount',
    'divergenceCount',
  ] as const)
    total[key] += part[key];
  mergeCounts(total.operations, part.operations);
  mergeCounts(total.faults, part.faults);
  addCounts(total.marks, part.marks);
  mergeCounts(total.verdicts, part.verdicts);
  for (const key of BUCKET_FIELDS)
    for (const bucket of Object.values(part[key] ?? {})) addBucket((total[key] ??= {}), bucket);
  addExamples(total.errors, part.errors, formatRunName);
  addExamples(total.undecided, part.undecided, formatRunName);
  if (part.outOfMemory !== undefined) {
    total.outOfMemory ??= { runs: 0, first: [] };
    total.outOfMemory.runs += part.outOfMemory.runs;
    addExamples(total.outOfMemory.first, part.outOfMemory.first, formatRunName);
  }
  for (const [name, counts] of Object.entries(part.scenarios ?? {}))
    addScenarioCounts(total, name, counts);
  mergeLimits(total, part);
  mergeCoverage(total, part);
  mergeBranches(total, part);
  mergeExemptions(total, part);
  mergeOwnMarks(total, part);
  mergeMissedFaults(total, part);
  mergePlanProgress(total, part);
  mergeSmallRuns(total, part);
  mergeExperiments(total, part);
  Object.assign(total.pairs, part.pairs);
  if (part.outages !== undefined) mergeOutages((total.outages ??= {}), part.outages);
  if (part.figures !== undefined) mergeMetrics((total.figures ??= {}), part.figures);
  addExamples(total.divergences, part.divergences, (text) => text);
}

type Counts<Name extends string> = Partial<Record<Name, number>>;

function mergeCounts<Name extends string>(
  total: Record<string, Counts<Name>>,
  part: Readonly<Record<string, Counts<Name>>>,
): void {
  for (const name of Object.keys(part)) addCounts((total[name] ??= {}), part[name]!);
}

function addCounts<Name extends string>(sum: Counts<Name>, counts: Counts<Name>): void {
  for (const name of Object.keys(counts) as Name[]) sum[name] = (sum[name] ?? 0) + counts[name]!;
}

function addFaults(faults: Tally['faults'], reports: RunResult['faults']): void {
  for (const { kind, targets, effect } of reports) {
    const sum = (faults[kind] ??= { drawn: 0, began: 0, bit: 0, effect: 0 });
    sum.drawn += 1;
    if (targets.length > 0 || effect > 0) sum.began += 1;
    if (effect > 0) sum.bit += 1;
    sum.effect += effect;
  }
}

function addMarks(marks: Tally['marks'], reached: ReadonlySet<string>): void {
  for (const mark of reached) marks[mark] = (marks[mark] ?? 0) + 1;
}

function addVerdicts(
  verdicts: Tally['verdicts'],
  scenario: string,
  properties: RunResult['properties'],
): void {
  for (const { name, verdict, notJudged, cutShort } of properties) {
    const sum = (verdicts[`${scenario}/${name}`] ??= {});
    const key = notJudged === undefined ? verdict : 'notJudged';
    sum[key] = (sum[key] ?? 0) + 1;
    if (cutShort === true) sum.cutShort = (sum.cutShort ?? 0) + 1;
  }
}

function formatRunName({ scenario, seed }: RunError): string {
  return `${scenario} ${seed}`;
}

/** Keeps the first {@link MAX_EXAMPLES} items by name, so that the merge order does not matter. */
function addExamples<T>(list: T[], added: readonly T[], name: (item: T) => string): void {
  if (added.length === 0) return;
  list.push(...added);
  list.sort((a, b) => compareText(name(a), name(b)));
  list.length = Math.min(list.length, MAX_EXAMPLES);
}
