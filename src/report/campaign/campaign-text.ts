// Overview: Terminal text and JSON for the commands that run many simulations: `fuzz` (this file,
// `bucket-text.ts` and `campaign-*.ts`), `shrink`, `explore`, `likelihood` and `mutants`
// (`kill-table.ts`). The modules only format results that `src/search` has computed.

import {
  getStrategy,
  evaluateCampaign,
  listBuckets,
  listExperimentCoverage,
  listPlanCoverage,
  type CampaignComparison,
  type CampaignEvaluation,
  type Bucket,
  type CampaignResult,
  type PlanCoverage,
} from '../../search/index.ts';
import {
  formatUnreachedBranches,
  formatUnreachedHandlers,
  suggestMoreSeeds,
} from './branch-text.ts';
import { formatAlsoViolated, listBucketSections, selectSubject } from './bucket-text.ts';
import { formatCampaignCoverage } from './campaign-coverage.ts';
import { listCampaignCaveats, listRunNotes, suggestSwarm } from './campaign-notes.ts';
import { nameWorkUnits } from './campaign-progress.ts';
import { formatCampaignTables, formatComparison } from './campaign-tables.ts';
import { describeSelection } from './change-selection.ts';
import { formatExperimentCoverage } from './experiment-coverage.ts';
import { formatKnownFailures } from './known-text.ts';
import { formatMetricTable } from './metric-summary.ts';
import { formatScenarioLines } from './scenario-lines.ts';
import { formatSmallRunCoverage } from './small-run-coverage.ts';
import {
  formatCount,
  getTextWidth,
  getVerdictSign,
  wrap,
  wrapAfterLabel,
  type Style,
} from '../text/format.ts';
import { formatNotes } from '../text/note-lines.ts';
import { formatCommand, type CommandOptions } from '../replay-command.ts';
import { formatScreen } from '../text/screen.ts';

const MAX_NAMED_RUNS = 5;

const WIDTH = 100;

interface CampaignTextOptions {
  readonly requireCoverage?: boolean;
  /** Adds the tables, the goals and every note. */
  readonly isVerbose?: boolean;
  readonly comparison?: CampaignComparison | null;
  /** Whether the campaign can be resumed. */
  readonly canResume?: boolean;
  /** True for `merge`, which does not take the flags of `fuzz`. */
  readonly isMerged?: boolean;
  /** The options that a command needs to continue the campaign with other seeds. */
  readonly searchOptions?: CommandOptions;
}

/** Formats the failures of a campaign, which have not been shrunk, and then its summary. */
export function formatCampaign(
  result: CampaignResult,
  style: Style,
  options: CampaignTextOptions = {},
  getShrunkFile: (bucket: Bucket) => string | null = () => null,
): string[] {
  const { isVerbose = false } = options;
  return [
    ...listBuckets(result.tally).flatMap((bucket) => [
      ...formatScreen(
        listBucketSections(result, bucket, { file: getShrunkFile(bucket) }, style, isVerbose),
        style,
        isVerbose,
      ),
      '',
    ]),
    ...formatCampaignSummary(result, style, options),
  ];
}

/**
 * Formats a line for each scenario, what was not tested, and the closing line. After a failure, the
 * coverage is shown only with `isVerbose`.
 */
export function formatCampaignSummary(
  result: CampaignResult,
  style: Style,
  {
    requireCoverage = false,
    isVerbose = false,
    comparison = null,
    canResume = true,
    isMerged = false,
    searchOptions,
  }: CampaignTextOptions,
): string[] {
  const { tally } = result;
  const outcome = evaluateCampaign(result, requireCoverage);
  const hasFailed = outcome.verdict === 'violated' || outcome.verdict === 'nondeterministic';
  const showsCoverage = isVerbose || !hasFailed;
  const hasRuns = result.selection === undefined || result.seedsAsked > 0;
  const lines = formatAlsoViolated(result, isVerbose);
  if (hasRuns && isVerbose) lines.push(...formatCampaignTables(result, style), '');
  if (hasRuns && showsCoverage)
    lines.push(
      ...formatScenarioLines(result, outcome, style, isVerbose),
      ...formatCampaignCoverage(result, outcome, isVerbose, getTextWidth(style)),
    );
  lines.push(...formatSelection(result));
  if (showsCoverage)
    lines.push(
      ...formatPlans(result, isVerbose),
      ...formatExperiments(result, isVerbose),
      ...formatSmallRunCoverage(result, { isVerbose, canResume }),
    );
  lines.push(...formatMetricTable(result));
  if (comparison !== null && isVerbose) lines.push(...formatComparison(comparison));
  if (isVerbose && outcome.missed.length > 0) {
    lines.push('', `  Coverage goals missed${requireCoverage ? '' : ' (not required)'}`);
    for (const goal of outcome.missed) lines.push(`    ${goal}`);
  }
  lines.push(...formatKnownFailures(result));
  const notes = [...listRunNotes(result, { isVerbose, hasFailed }), ...listCampaignCaveats(result)];
  if (outcome.verdict === 'passed' && !isMerged) notes.push(...suggestSwarm(result));
  lines.push(...formatNotes(notes, style));
  const hasPassed = outcome.verdict === 'passed';
  if (result.plan.errorHandlers === true)
    lines.push(...formatUnreachedHandlers(result, getTextWidth(style)));
  if (hasPassed || isVerbose)
    lines.push(...formatUnreachedBranches(result, isVerbose, getTextWidth(style)));
  if (hasPassed) lines.push(...suggestMoreSeeds(result, searchOptions));
  // The closing line must not count inconclusive runs without a reason.
  const hidden = showsCoverage || outcome.counts.inconclusive > 0 ? [] : outcome.coverageReasons;
  const reasons = outcome.campaignReasons.filter((reason) => !hidden.includes(reason));
  if (reasons.length > 0) lines.push('');
  const sign = formatVerdictSign(outcome.verdict, style);
  for (const reason of reasons)
    lines.push(...wrap(`  ${sign} ${reason}`, getTextWidth(style), '      '));
  const more = tally.divergenceCount - tally.divergences.length;
  if (more > 0) lines.push(`    and ${more} more non-deterministic runs`);
  if (result.ended !== 'complete') lines.push('', `  ${formatEndReason(result, canResume)}`);
  const hint = hasPassed && hasRuns && !isVerbose ? '. Add -v to see what was covered.' : '';
  // A failure already ends with an empty line.
  if (lines[0] === '') lines.shift();
  if (lines.length > 0) lines.push('');
  return [
    ...lines,
    `${formatCount(tally.runs, 'run')}: ${formatOutcomeCounts(result, outcome)}${hint}`,
  ];
}

/** `2 passed, 0 failed, 0 inconclusive, 3 shards not run`. */
export function formatOutcomeCounts(
  { tally }: CampaignResult,
  { counts, omissions }: Pick<CampaignEvaluation, 'counts' | 'omissions'>,
): string {
  const parts = [
    `${counts.passed} passed, ${counts.failed} failed, ${counts.inconclusive} inconclusive`,
  ];
  if (counts.notCarriedOut !== undefined) parts.push(`${counts.notCarriedOut} not carried out`);
  if (counts.missedFault !== undefined)
    parts.push(`${counts.missedFault} in which a scheduled fault hit nothing`);
  if (tally.errorCount > 0) parts.push(`${tally.errorCount} not checked`);
  if (tally.divergenceCount > 0) parts.push(`${tally.divergenceCount} non-deterministic`);
  const missing = omissions.filter((one) => one.isIntended !== true);
  for (const [kind, own] of Map.groupBy(missing, (one) => one.kind)) {
    const isUnknown = kind === 'seed' && own.some(({ count }) => count === undefined);
    const total = own.reduce((sum, { count = 1 }) => sum + count, 0);
    parts.push(
      `${isUnknown ? 'some seeds' : formatCount(total, kind)} ${kind === 'file' ? 'unreadable' : 'not run'}`,
    );
  }
  return parts.join(', ');
}

function formatVerdictSign(verdict: string, style: Style): string {
  if (verdict === 'nondeterministic') return '! NON-DETERMINISTIC ';
  return verdict === 'violated'
    ? getVerdictSign(style, 'violated')
    : getVerdictSign(style, 'inconclusive');
}

function formatEndReason(result: CampaignResult, canResume: boolean): string {
  const done = `${result.seedsDone}${result.seedsAsked === Infinity ? '' : ` of ${result.seedsAsked}`} ${nameWorkUnits(result.tally)}`;
  if (result.ended === 'time')
    return `Reached the time limit after ${done}.${formatCutOffSeeds(result)}`;
  if (result.ended === 'bail')
    return `Stopped at the first failure after ${done}${canResume ? '; to continue, replace --bail with --resume' : ''}.`;
  if (result.ended === 'state-file')
    return `Stopped after ${done}: cannot write the state file (${result.stateError ?? ''}). Choose another file with --state, or pass --no-state.`;
  const advice = canResume ? '; continue with --resume' : '';
  return `${result.ended === 'interrupted' ? 'Interrupted' : 'Stopped'} after ${done}${advice}.`;
}

/** Writes consecutive numbers as a range of `--seeds`. */
function formatCutOffSeeds({ cutOffSeeds: seeds = [] }: CampaignResult): string {
  const follows = (index: number): boolean => Number(seeds[index]) === Number(seeds[index - 1]) + 1;
  const list = seeds
    .map((seed, index) => {
      if (!follows(index)) return `${index === 0 ? '' : ', '}${seed}`;
      return follows(index + 1) ? '' : `..${seed}`;
    })
    .join('');
  return seeds.length === 0
    ? ''
    : ` Cut off without a result: ${seeds.length === 1 ? 'seed' : 'seeds'} ${list}.`;
}

function formatSelection({ selection, seedsAsked, header }: CampaignResult): string[] {
  if (selection === undefined) return [];
  const lines = describeSelection(selection).flatMap(([summary, ...reasons]) => [
    '',
    ...wrapAfterLabel('  changed        ', summary!, WIDTH),
    ...reasons.flatMap((reason) => wrapAfterLabel('    ', reason, WIDTH)),
  ]);
  const isEmptyShard = seedsAsked === 0 && selection.plans.some(({ runs }) => runs.length > 0);
  return isEmptyShard ? [...lines, `    shard ${header.shard!} has none of these runs`] : lines;
}

/** A plan that the user did not ask for is shown only if some of its runs are left. */
function formatPlans(
  { tally, subjects, selection, plan }: CampaignResult,
  isVerbose: boolean,
): string[] {
  const mode = selection === undefined ? { strategy: 'systematic' } : { changed: selection.commit };
  return listPlanCoverage(tally, selection).flatMap((coverage) => {
    if (!isVerbose && getStrategy(plan.strategy).mixesPlans && coverage.remainingSeeds === null)
      return [];
    const command = formatCommand('fuzz', selectSubject({ subjects }, coverage.scenario), mode);
    return ['', ...formatPlanCoverage(coverage, command, subjects.length > 1)];
  });
}

function formatExperiments(
  { tally, subjects, selection, plan }: CampaignResult,
  isVerbose: boolean,
): string[] {
  const mode =
    selection === undefined ? { strategy: 'experiments' } : { changed: selection.commit };
  return listExperimentCoverage(tally, selection).flatMap((coverage) => {
    const isComplete =
      coverage.planned > 0 &&
      coverage.covered === coverage.planned &&
      coverage.checks.every(({ uncoveredRoutes }) => uncoveredRoutes.length === 0);
    if (!isVerbose && getStrategy(plan.strategy).mixesPlans && isComplete) return [];
    const command = formatCommand('fuzz', selectSubject({ subjects }, coverage.scenario), mode);
    return ['', ...formatExperimentCoverage(coverage, command, subjects.length > 1)];
  });
}

/**
 * Describes how much of a systematic plan a campaign covered, and how to run the rest.
 * @param command The `fuzz` command that selects the scenario and its planned runs.
 */
function formatPlanCoverage(coverage: PlanCoverage, command: string, showsName: boolean): string[] {
  const { covered, faultPoints, coveredCallSites, callSites, notInjected } = coverage;
  const name = showsName ? `${coverage.scenario}: ` : '';
  const lines = [
    `  systematic     ${name}${covered} of ${formatCount(faultPoints, 'fault point')} covered, at ${coveredCallSites} of ${formatCount(callSites, 'call site')}`,
  ];
  if (notInjected.length > 0) {
    const more = notInjected.length > MAX_NAMED_RUNS ? ', ...' : '';
    const names = notInjected.slice(0, MAX_NAMED_RUNS).join(', ') + more;
    const text = `${notInjected.length} not reached: the call did not occur, or the fault had no effect (${names})`;
    lines.push(...wrapAfterLabel('    ', text, WIDTH));
  }
  if (coverage.remainingSeeds !== null)
    lines.push(`    ${coverage.remaining} left: ${command} --seeds ${coverage.remainingSeeds}`);
  return lines;
}
