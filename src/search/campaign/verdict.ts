import { ANY_NAME } from '../../protocols/index.ts';
import {
  BUG_ACTS,
  FULLY_SIMULATED,
  isCheckName,
  isExperimentCheck,
  resolvePropertyName,
  SETTINGS_TRIED,
  listUncalledRoutes,
} from '../../scenario/index.ts';
import { type Subject, findRunSubject } from '../documents/document.ts';
import type { Omission } from '../documents/omission.ts';
import { isSuite } from '../documents/suite.ts';
import type { CampaignOutcome } from './campaign.ts';
import { listCoverageGaps } from './coverage-tally.ts';
import { listUndisturbed } from './default-faults.ts';
import { listDeclaredExemptions } from './exemption-tally.ts';
import { countOrdinaryRuns } from './experiment-tally.ts';
import { isGoalMissed, listGoals, type GoalCount } from './goal-tally.ts';
import { describeExcessMarks, listMissedMarks } from './mark-tally.ts';
import { listOmissions } from './omissions.ts';
import { listScenarioResults, type ScenarioResult } from './scenario-results.ts';
import { countRuns, isExperimentRow } from './scenario-tally.ts';
import { UNANSWERED } from './seed-runner.ts';
import { listIncompleteSearches } from './small-run-tally.ts';
import type { Tally } from './tally.ts';
import {
  listScenariosWithoutSeeds,
  listUnexercisedExperimentChecks,
} from './unexercised-experiments.ts';

/** The possible results of a campaign, worst first. */
type CampaignVerdict = 'nondeterministic' | 'violated' | 'error' | 'inconclusive' | 'passed';

/** Runs without a violation that did not pass: their experiment or scheduled fault did not happen. */
const UNTESTED_KINDS = ['notCarriedOut', 'missedFault'] as const;
type UntestedKind = (typeof UNTESTED_KINDS)[number];

/** A campaign's verdict, with the work that ran and that did not. Every output is read from this. */
export interface CampaignEvaluation {
  readonly verdict: CampaignVerdict;
  /** One message for each problem. */
  readonly reasons: readonly string[];
  /** The reasons other than "N runs violate a property". */
  readonly campaignReasons: readonly string[];
  /** Those of them that say what the runs did not exercise. @internal */
  readonly coverageReasons: readonly string[];
  /** Coverage goals that no run reached. They affect the verdict only if coverage is required. */
  readonly missed: readonly string[];
  readonly counts: Readonly<
    Record<'passed' | 'failed' | 'inconclusive', number> & Partial<Record<UntestedKind, number>>
  >;
  readonly scenarios: readonly ScenarioResult[];
  readonly omissions: readonly Omission[];
}

/**
 * Computes a campaign's verdict. If no run exercised a property, or something that was asked for did
 * not run, the campaign is inconclusive and does not pass.
 */
export function evaluateCampaign(
  result: CampaignOutcome,
  requireCoverage: boolean,
): CampaignEvaluation {
  const { tally, stateError } = result;
  // No change affects the plan, or other shards have all the selected runs.
  const needsRuns = result.selection === undefined || result.seedsAsked > 0;
  const missed = needsRuns
    ? [
        ...listMissedGoals(result),
        ...(requireCoverage ? [...listRouteGoals(result), ...listSearchGoals(result)] : []),
      ]
    : [];
  const notFound = listMissingViolations(result);
  const omissions = listOmissions(result);
  const coverageReasons = [
    ...(needsRuns ? describeUnexercised(result) : []),
    ...(requireCoverage ? missed.map((goal) => `coverage goal missed: ${goal}`) : []),
  ];
  const untested = [
    ...omissions.filter(({ isIntended }) => isIntended !== true).map(({ reason }) => reason),
    ...coverageReasons,
    ...describeExcessMarks(tally),
  ];
  const first = [
    ...tally.divergences,
    ...notFound.map(
      ({ scenario, property }) =>
        `${scenario}: ${property} is expected to fail, but no run violated it`,
    ),
  ];
  const failed =
    tally.failed > 0 ? [`${tally.failed} of ${tally.runs} runs violate a property`] : [];
  const rest = [...describeUndecided(tally), ...untested];
  if (stateError !== null && rest.length === 0) rest.push('the state file could not be written');
  return {
    verdict: pickVerdict(),
    reasons: [...first, ...failed, ...rest],
    campaignReasons: [...first, ...rest],
    coverageReasons,
    missed,
    counts: separateUntested(countOutcomes(result), tally),
    scenarios: listScenarioResults(result, {
      missingViolations: notFound.map(
        ({ scenario, property }) => `${scenario}/${resolvePropertyName(property)}`,
      ),
      unexercised: [
        ...listUnexercised(result).map(([name]) => name),
        ...listUnexercisedExperimentChecks(result).map((one) => `${one.scenario}/${one.check}`),
      ],
    }),
    omissions,
  };

  function pickVerdict(): CampaignVerdict {
    if (tally.divergenceCount > 0) return 'nondeterministic';
    if (tally.failed > 0 || notFound.length > 0) return 'violated';
    if (tally.errorCount > 0 || stateError !== null) return 'error';
    return tally.inconclusive > 0 || untested.length > 0 ? 'inconclusive' : 'passed';
  }
}

/** Describes the runs that ended without a verdict. */
function describeUndecided(tally: Tally): string[] {
  const reasons: string[] = [];
  for (const { scenario, seed, name, message } of tally.errors)
    reasons.push(`${scenario} seed ${seed} could not be checked: ${name}: ${message}`);
  const { unsupported = [] } = tally;
  for (const { feature, runs, scenario, seed, message } of unsupported)
    reasons.push(
      `${runs} of ${tally.runs} runs used ${feature}, which splitbrain does not simulate. First in ${scenario} seed ${seed}: ${message}`,
    );
  reasons.push(...describeOutOfMemory(tally));
  const undecided = tally.inconclusive - (tally.outOfMemory?.runs ?? 0);
  const open = tally.undecided.find(
    ({ name }) => name !== FULLY_SIMULATED || unsupported.length === 0,
  );
  if (undecided > 0 && (open !== undefined || unsupported.length === 0)) {
    const example =
      open === undefined
        ? 'Raise maxEvents, or make the history easier to check (fewer clients, more keys)'
        : `${open.scenario} seed ${open.seed}, ${open.name}: ${open.message}`;
    reasons.push(`${undecided} of ${tally.runs} runs were inconclusive. ${example}`);
  }
  return reasons;
}

function describeOutOfMemory({ outOfMemory, runs }: Tally): string[] {
  if (outOfMemory === undefined) return [];
  const { first } = outOfMemory;
  const names = first.map(({ scenario, seed }) => `${scenario} seed ${seed}`);
  if (outOfMemory.runs > first.length) names.push(`and ${outOfMemory.runs - first.length} more`);
  return [
    `${outOfMemory.runs} of ${runs} runs ran out of memory: ${names.join(', ')}. ${first[0]!.message}`,
  ];
}

/** Lists the expected violations that no seed produced. Each one fails its scenario. */
function listMissingViolations({
  tally,
  subjects,
  selection,
  ended,
  omissions = [],
}: CampaignOutcome): { scenario: string; property: string }[] {
  // A run that ran out of memory might have shown the violation.
  if (tally.runs === 0 || tally.outOfMemory !== undefined) return [];
  // So might a seed after the first failure, or one that is missing.
  const lacksSeeds = omissions.some(
    ({ kind, isIntended }) => (kind === 'seed' || kind === 'shard') && isIntended !== true,
  );
  if (ended === 'bail' || lacksSeeds) return [];
  // So might a run that the changes did not select.
  const complete = subjects.filter((_, index) => {
    const plan = selection?.plans[index];
    return plan === undefined || plan.runs.length === plan.faultPoints;
  });
  // And so might a kind of run that the strategy leaves out.
  const isSearched = (scenario: string, property: string): boolean =>
    isExperimentCheck(property)
      ? tally.experiments?.[scenario] !== undefined || `${scenario}/${property}` in tally.verdicts
      : countOrdinaryRuns(tally) > 0;
  // A property that no run checked is not exercised instead.
  const isUnchecked = (key: string): boolean => {
    const { holds, vacuous } = tally.verdicts[key] ?? {};
    return holds === undefined && vacuous !== undefined;
  };
  return complete.flatMap(({ document: { name, properties } }) =>
    Object.entries(properties ?? {})
      .filter(
        ([property, declared]) =>
          declared === 'violated' &&
          isSearched(name, property) &&
          !isUnchecked(`${name}/${resolvePropertyName(property)}`) &&
          // A run that stopped at a simulator limit might have shown the violation.
          tally.verdicts[`${name}/${FULLY_SIMULATED}`] === undefined &&
          [property, resolvePropertyName(property)].every(
            (spelling) => (tally.verdicts[`${name}/${spelling}`]?.violated ?? 0) === 0,
          ),
      )
      .map(([property]) => ({ scenario: name, property })),
  );
}

/**
 * Counts outcomes as `run` does. If no run had an expected violation, all runs of that scenario
 * count as failed. If no run exercised a property, they count as inconclusive.
 */
function countOutcomes(result: CampaignOutcome): CampaignEvaluation['counts'] {
  const { tally } = result;
  const failedScenarios = new Set(listMissingViolations(result).map(({ scenario }) => scenario));
  if (failedScenarios.size > 0) {
    const { passed, failed, inconclusive } = tally;
    const affectedRuns = [...failedScenarios].reduce(
      (sum, scenario) => sum + countPassedRuns(tally, scenario),
      0,
    );
    const moved = Math.min(passed, affectedRuns);
    return { passed: passed - moved, failed: failed + moved, inconclusive };
  }
  const { passed, failed, inconclusive, vacuous } = tally;
  const untested = new Map<string, number>();
  const unexercised = listUnexercised(result);
  for (const [name, runs] of unexercised) {
    const scenario = name.slice(0, name.indexOf('/'));
    untested.set(scenario, Math.max(runs, untested.get(scenario) ?? 0));
  }
  const suites = failed === 0 ? listUnexercisedSuites(result) : [];
  // A run passes although it skips a check, but a campaign in which every run does so does not.
  const skipping = [
    ...unexercised.flatMap(([name]) => (isCheckRow(name) ? name.slice(0, name.indexOf('/')) : [])),
    ...listUnexercisedExperimentChecks(result).map(({ scenario }) => scenario),
  ];
  const undisturbed = listUndisturbed(result).map(({ scenario }) => scenario);
  const whole = [...suites, ...skipping, ...undisturbed];
  for (const scenario of whole) untested.set(scenario, countRuns(tally, scenario));
  const all = [...untested.values()].reduce((sum, runs) => sum + runs, 0);
  // Faults can explain a route's failures in each single run, but not in all of them.
  const hasFailingRoutes = listCoverageGaps(tally).some(({ isForRoutes }) => isForRoutes);
  const moved = Math.min(hasFailingRoutes || whole.length > 0 ? passed : vacuous, all);
  return { passed: passed - moved, failed, inconclusive: inconclusive + moved };
}

/** These runs may already count as inconclusive. */
function separateUntested(
  counts: CampaignEvaluation['counts'],
  tally: Tally,
): CampaignEvaluation['counts'] {
  const separated = { ...counts };
  for (const kind of UNTESTED_KINDS) {
    const runs = Math.min(separated.passed, tally[kind] ?? 0);
    separated.passed -= runs;
    if (runs > 0) separated[kind] = runs;
  }
  return separated;
}

/** Lists the suites that missed a goal. */
function listUnexercisedSuites({ tally, subjects }: CampaignOutcome): string[] {
  const missed = listGoals(tally).filter((count) => isMissedBySuite(count, subjects));
  return [...new Set(missed.map(({ scenario }) => scenario))];
}

function isMissedBySuite(count: GoalCount, subjects: CampaignOutcome['subjects']): boolean {
  return (
    isGoalMissed(count) &&
    subjects.some(({ document }) => document.name === count.scenario && isSuite(document))
  );
}

/** Counts the runs of a scenario that had no violation. */
function countPassedRuns(tally: Tally, scenario: string): number {
  const failed = Object.values(tally.buckets).filter((bucket) => bucket.scenario === scenario);
  return countRuns(tally, scenario) - failed.reduce((sum, { count }) => sum + count, 0);
}

/** @param name A key of `Tally.verdicts`. */
function isCheckRow(name: string): boolean {
  return isCheckName(name.slice(name.indexOf('/') + 1));
}

/**
 * Lists the properties that no run exercised, and the declared ones that were excused, as
 * `scenario/property` with the number of runs.
 */
function listUnexercised({
  tally,
  selection,
  subjects,
}: CampaignOutcome): [name: string, runs: number][] {
  // A failure ends the checks early, and the changes may select no run to which a check applies.
  const maySkipChecks =
    tally.failed > 0 ||
    selection?.plans.some((plan) => plan.runs.length < plan.faultPoints) === true;
  const gaps = listCoverageGaps(tally).filter(
    ({ name }) =>
      !(maySkipChecks && isCheckRow(name)) &&
      !(tally.failed > 0 && name.endsWith(`/${SETTINGS_TRIED}`)),
  );
  const runs = new Map(gaps.map((gap) => [gap.name, gap.runs]));
  for (const one of listDeclaredExemptions(tally, subjects))
    runs.set(`${one.scenario}/${one.property}`, one.runs);
  // Unlike the gaps, the verdicts include the runs that a violation ended early.
  if (tally.failed > 0) return [...runs];
  // `listUnexercisedExperimentChecks` decides for a plan of experiments.
  const isPlanned = (name: string): boolean =>
    isExperimentRow(name) && tally.experiments?.[name.slice(0, name.indexOf('/'))] !== undefined;
  for (const [name, { vacuous = 0, holds, violated }] of Object.entries(tally.verdicts))
    if (vacuous > 0 && (holds ?? violated) === undefined && !isPlanned(name))
      runs.set(name, vacuous);
  // A run with a violation has no control run, because the violation shows that the bug acts.
  for (const { scenario } of Object.values(tally.known ?? {}))
    runs.delete(`${scenario}/${BUG_ACTS}`);
  return [...runs];
}

function describeUnexercised(result: CampaignOutcome): string[] {
  const { tally, subjects } = result;
  if (tally.runs === 0) return ['no run finished'];
  const gaps = listCoverageGaps(tally);
  const exemptions = listDeclaredExemptions(tally, subjects);
  const describe = (name: string, runs: number): string =>
    `${name} was not exercised in any of ${runs} runs`;
  const reasons = listUnexercised(result).flatMap(([name, runs]) => {
    const excused = exemptions.find(({ scenario, property }) => `${scenario}/${property}` === name);
    if (excused !== undefined)
      return `${name} is declared to hold, but ${excused.runs} of ${countRuns(tally, excused.scenario)} runs had a violation that is excused. Choose safer settings, or remove the declaration`;
    const own = gaps.filter((gap) => gap.name === name);
    if (own.length === 0) return [describe(name, runs)];
    return own.map((gap) =>
      gap.isForRoutes === true || name.endsWith(`/${SETTINGS_TRIED}`)
        ? `${name.slice(0, name.lastIndexOf('/'))}: ${gap.reason}`
        : `${describe(name, gap.runs)}. Seed ${gap.seed}: ${gap.reason}`,
    );
  });
  for (const { scenario, check, reason } of listUnexercisedExperimentChecks(result))
    reasons.push(`${scenario}/${check} was not exercised: ${reason}`);
  for (const scenario of listScenariosWithoutSeeds(result))
    reasons.push(
      `${scenario}: the campaign ended after its first experiments, so no run checked the other properties. Run more seeds.`,
    );
  // A violation ends a run early, so it was not expected to reach the goals.
  if (tally.failed === 0) reasons.push(...listUnreachedGoals({ tally, subjects }, true));
  const silent =
    tally.failed === 0 &&
    tally.unsupported === undefined &&
    tally.runs > tally.errorCount + (tally.outOfMemory?.runs ?? 0) &&
    Object.keys(tally.operations).length === 0 &&
    subjects.some((subject) => !isSelfDriving(subject));
  if (silent)
    reasons.push(
      `no client sent a request in ${subjects.map(({ document }) => document.name).join(', ')}: add topology.clients and a workload or a script`,
    );
  // Another reason, such as a fault without an effect, is more specific.
  return reasons.length > 0 ? reasons : listUndisturbed(result).map(({ reason }) => reason);
}

/** Lists the goals that runs could have reached but did not: those that decide the verdict, or the others. */
function listUnreachedGoals(
  { tally, subjects }: Pick<CampaignOutcome, 'tally' | 'subjects'>,
  isDecisive: boolean,
): string[] {
  return listGoals(tally)
    .filter(
      ({ runs, applicableRuns, isOptional }) =>
        runs === 0 && applicableRuns > 0 && isOptional !== true,
    )
    .filter((count) => isMissedBySuite(count, subjects) === isDecisive)
    .map(({ scenario, goal }) =>
      isDecisive
        ? `${scenario} was not exercised: there was no ${goal} in any run. Check that the feature works, and that \`duration\` is longer than the timeouts under \`config\``
        : `no ${goal} in any run of ${scenario}`,
    );
}

/**
 * Lists the missed coverage goals. Each fault kind should have an effect in some run, each
 * required mark should be reached, and each operation should succeed, also while a fault is active.
 */
export function listMissedGoals({
  tally,
  subjects,
}: Pick<CampaignOutcome, 'tally' | 'subjects'>): string[] {
  const goals = listUnreachedGoals({ tally, subjects }, false);
  if (tally.marks[UNANSWERED] === countOrdinaryRuns(tally) && tally.unsupported === undefined)
    goals.push(
      'no service ever responded to a request: use `splitbrain run` and then `splitbrain show last` to see why',
    );
  for (const [kind, { drawn, bit }] of Object.entries(tally.faults))
    if (bit === 0) goals.push(`no ${kind} fault (of ${drawn}) ever had an effect`);
  for (const subject of subjects)
    for (const mark of listMissedMarks(tally, subject))
      goals.push(`no run of ${subject.document.name} reached the required mark "${mark}"`);
  const faulty = Object.keys(tally.faults).length > 0;
  const isEnumerated = (name: string): boolean => (tally.smallRuns?.[name]?.titles.length ?? 0) > 0;
  const operations = new Set(
    subjects.flatMap(({ document: { name, workload, script } }) => [
      // The systematic search replaces the workload.
      ...Object.entries(isEnumerated(name) ? {} : (workload?.mix ?? {})).flatMap(([f, weight]) =>
        weight > 0 ? [f] : [],
      ),
      ...(script ?? []).map((step) => step.do),
    ]),
  );
  for (const f of operations) {
    const counts = tally.operations[f];
    if (counts === undefined || counts.ok === 0) goals.push(`no ${f} ever succeeded`);
    else if (faulty && counts.okDuringFaults === 0)
      goals.push(`no ${f} ever succeeded while a fault was active`);
  }
  return goals;
}

/** No shard has all the single faults, so only the merged result has this goal. */
function listSearchGoals({ tally, header }: CampaignOutcome): string[] {
  if (header.shard !== null) return [];
  return listIncompleteSearches(tally).map((name) => `not every single fault of ${name} was tried`);
}

/** `skippedRoutes` declares that its routes are untested, so they are goals only on request. */
function listRouteGoals({ tally, subjects }: CampaignOutcome): string[] {
  return subjects.flatMap(({ document: { name, skippedRoutes } }) =>
    skippedRoutes === undefined
      ? []
      : listUncalledRoutes(skippedRoutes, tally.routes?.[name]?.counts ?? []).map(
          (route) => `no client of ${name} called ${route}`,
        ),
  );
}

/**
 * Counts the runs that reached each mark. A count of 0 may be a gap in coverage, or the
 * configuration may rule the mark out.
 */
export function countMarks({
  tally,
  subjects,
}: Pick<CampaignOutcome, 'tally' | 'subjects'>): [mark: string, runs: number][] {
  const listed = subjects.map((subject) => listMarks(subject));
  const emitted = listed.includes(ANY_NAME)
    ? Object.keys(tally.marks).sort((a, b) => (a < b ? -1 : 1))
    : [];
  const marks = new Set([...listed.flat(), ...emitted]);
  return [...marks].map((mark) => [mark, tally.marks[mark] ?? 0]);
}

/**
 * Returns true if the nodes generate their own requests, so that the scenario needs no workload.
 */
function isSelfDriving(subject: Subject): boolean {
  // A merged result may have neither the protocol's code nor its description.
  return findRunSubject(subject)?.selfDriven ?? subject.recorded?.protocol?.asksItself ?? true;
}

function listMarks({ document, protocols, recorded }: Subject): readonly string[] {
  return (protocols[document.protocol] ?? recorded?.protocol)?.marks ?? ANY_NAME;
}
