// Overview: Terminal text and JSON for the commands that run many simulations: `fuzz` (this file,
// `bucket-text.ts` and `campaign-*.ts`), `shrink`, `explore`, `likelihood` and `mutants`
// (`kill-table.ts`). The modules only format results that `src/search` has computed.

import {
  evaluateCampaign,
  listBuckets,
  listExperimentCoverage,
  listIncompleteSearches,
  listPlanCoverage,
  type CampaignComparison,
  type CampaignEvaluation,
  type Bucket,
  type CampaignResult,
  type PlanCoverage,
} from '../../search/index.ts';
import { formatAlsoViolated, listBucketSections, selectSubject } from './bucket-text.ts';
import { formatCampaignCoverage } from './campaign-coverage.ts';
import { listCampaignCaveats, listRunNotes, suggestSwarm } from './campaign-notes.ts';
import { nameWorkUnits } from './campaign-progress.ts';
import { formatCampaignTables, formatComparison } from './campaign-tables.ts';
import { describeSelection } from './change-selection.ts';
import { formatExperimentCoverage } from './experiment-coverage.ts';
import { formatHandlerCoverage } from './handler-coverage.ts';
import { formatKnownFailures } from './known-text.ts';
import { formatMetricTable } from './metric-summary.ts';
import { formatSmallRunCoverage } from './small-run-coverage.ts';
import {
  formatCount,
  formatNumber,
  getTextWidth,
  paint,
  getVerdictSign,
  wrap,
  wrapAfterLabel,
  type Style,
} from '../text/format.ts';
import { formatNotes } from '../text/note-lines.ts';
import { formatCommand } from '../replay-command.ts';
import { groupBy } from '../../util/index.ts';
import { formatScreen } from '../text/screen.ts';

const MAX_NAMED_RUNS = 5;

const WIDTH = 100;

interface CampaignTextOptions {
  readonly requireCoverage?: boolean;
  /** Adds the tables. */
  readonly isVerbose?: boolean;
  readonly comparison?: CampaignComparison | null;
  /** Whether the campaign can be resumed. */
  readonly hasState?: boolean;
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
 * Formats what a campaign exercised, what it left out, and its verdict. The last line starts with
 * `N passed, N failed, N inconclusive`.
 */
export function formatCampaignSummary(
  result: CampaignResult,
  style: Style,
  {
    requireCoverage = false,
    isVerbose = false,
    comparison = null,
    hasState = true,
  }: CampaignTextOptions,
): string[] {
  const { tally } = result;
  const outcome = evaluateCampaign(result, requireCoverage);
  const hasRuns = result.selection === undefined || result.seedsAsked > 0;
  const lines = formatAlsoViolated(result, isVerbose);
  if (hasRuns && isVerbose) lines.push(...formatCampaignTables(result, style), '');
  if (hasRuns)
    lines.push(...formatCampaignCoverage(result, outcome, isVerbose, getTextWidth(style)));
  lines.push(...formatSelection(result), ...formatPlans(result), ...formatExperiments(result));
  lines.push(...formatSmallRunCoverage(result), ...formatMetricTable(result));
  if (comparison !== null && isVerbose) lines.push(...formatComparison(comparison));
  if (outcome.missed.length > 0) {
    lines.push('', `  Coverage goals missed${requireCoverage ? '' : ' (not required)'}`);
    for (const goal of outcome.missed) lines.push(`    ${goal}`);
  }
  lines.push(...formatHandlerCoverage(tally));
  lines.push(...formatKnownFailures(result));
  const notes = [...listRunNotes(result, isVerbose), ...listCampaignCaveats(result)];
  if (outcome.verdict === 'passed') notes.push(...suggestSwarm(result));
  if (notes.length > 0) lines.push('', ...formatNotes(notes, style));
  if (outcome.reasons.length > 0) {
    lines.push('');
    for (const reason of outcome.reasons)
      lines.push(
        ...wrap(
          `  ${formatVerdictSign(outcome.verdict, style)} ${reason}`,
          getTextWidth(style),
          '      ',
        ),
      );
  }
  if (outcome.verdict === 'passed' && hasRuns) lines.push('', formatPass(result, outcome, style));
  const more = result.tally.divergenceCount - result.tally.divergences.length;
  if (more > 0) lines.push(`    and ${more} more non-deterministic runs`);
  if (result.ended !== 'complete') lines.push('', `  ${formatEndReason(result, hasState)}`);
  lines.push('', formatOutcomeCounts(result, outcome));
  return lines;
}

function formatPass(
  { tally }: CampaignResult,
  { scenarios }: CampaignEvaluation,
  style: Style,
): string {
  const hasViolations = Object.values(tally.verdicts).some(
    ({ violated }) => violated !== undefined,
  );
  const runs = formatCount(tally.runs, 'run');
  const text =
    tally.exemptions === undefined
      ? `passed: no ${hasViolations ? 'unexpected ' : ''}violation in ${runs}`
      : `passed: ${runs}, ${formatExcused(scenarios)}`;
  const caveat =
    listIncompleteSearches(tally).length > 0 ? ', but not every single fault was tried' : '';
  return paint(style, 'green', `${getVerdictSign(style, 'holds')} ${text}${caveat}`);
}

/** Names a cause only for the runs that are known to have it. */
function formatExcused(scenarios: CampaignEvaluation['scenarios']): string {
  const count = (key: 'excused' | 'excusedByFaults' | 'excusedBySettings'): number =>
    scenarios.reduce((sum, one) => sum + (one[key] ?? 0), 0);
  const total = count('excused');
  if (total === 0) return 'some of them excused';
  const causes = [
    { runs: count('excusedByFaults'), text: 'because faults broke an assumption' },
    { runs: count('excusedBySettings'), text: 'because a setting gives up the guarantee' },
  ].filter(({ runs }) => runs > 0);
  const parts = causes.map(({ runs, text }) =>
    runs === total ? ` ${text}` : `, ${formatNumber(runs)} ${text}`,
  );
  return `${formatNumber(total)} of them excused${parts.join('')}`;
}

/** `2 passed, 0 failed, 0 inconclusive, 3 shards not run`. */
export function formatOutcomeCounts(
  { tally }: CampaignResult,
  { counts, omissions }: CampaignEvaluation,
): string {
  const parts = [
    `${counts.passed} passed, ${counts.failed} failed, ${counts.inconclusive} inconclusive`,
  ];
  if (counts.notCarriedOut !== undefined) parts.push(`${counts.notCarriedOut} not carried out`);
  if (counts.missedFault !== undefined)
    parts.push(`${counts.missedFault} without a scheduled fault`);
  if (tally.errorCount > 0) parts.push(`${tally.errorCount} not checked`);
  if (tally.divergenceCount > 0) parts.push(`${tally.divergenceCount} non-deterministic`);
  const missing = omissions.filter((one) => one.isIntended !== true);
  for (const [kind, own] of groupBy(missing, (one) => one.kind)) {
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

function formatEndReason(result: CampaignResult, hasState: boolean): string {
  const done = `${result.seedsDone}${result.seedsAsked === Infinity ? '' : ` of ${result.seedsAsked}`} ${nameWorkUnits(result.tally)}`;
  if (result.ended === 'time')
    return `Reached the time limit after ${done}.${formatCutOffSeeds(result)}`;
  if (result.ended === 'bail')
    return `Stopped at the first failure after ${done}${hasState ? '; to continue, replace --bail with --resume' : ''}.`;
  if (result.ended === 'state-file')
    return `Stopped after ${done}: cannot write the state file (${result.stateError ?? ''}). Choose another file with --state, or pass --no-state.`;
  return `Interrupted after ${done}${hasState ? '; continue with --resume' : ''}.`;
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

function formatPlans({ tally, subjects, selection }: CampaignResult): string[] {
  const mode = selection === undefined ? { strategy: 'systematic' } : { changed: selection.commit };
  return listPlanCoverage(tally, selection).flatMap((coverage) => {
    const command = formatCommand('fuzz', selectSubject({ subjects }, coverage.scenario), mode);
    return ['', ...formatPlanCoverage(coverage, command, subjects.length > 1)];
  });
}

function formatExperiments({ tally, subjects, selection }: CampaignResult): string[] {
  const mode =
    selection === undefined ? { strategy: 'experiments' } : { changed: selection.commit };
  return listExperimentCoverage(tally, selection).flatMap((coverage) => {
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
