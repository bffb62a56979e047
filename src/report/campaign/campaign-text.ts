// Overview: Terminal text and JSON for the commands that run many simulations: `fuzz` (this file
// and `campaign-json.ts`), `shrink`, `explore`, `likelihood` and `mutants` (`kill-table.ts`). The
// modules only format results that `src/search` has computed.

import {
  countMarks,
  countOrdinaryRuns,
  countOutcomes,
  evaluateCampaign,
  generatesScenarios,
  listBuckets,
  listExperimentCoverage,
  listPlanCoverage,
  listRoutes,
  type Bucket,
  type CampaignComparison,
  type CampaignResult,
  type PlanCoverage,
  type Subject,
} from '../../search/index.ts';
import {
  COVERAGE,
  formatRequestCounts,
  isCheckName,
  isExperimentCheck,
  matchExperimentName,
  NO_EXCEPTIONS,
  SERVICE_INVARIANTS,
} from '../../scenario/index.ts';
import { listCampaignCaveats, suggestSwarm } from './campaign-notes.ts';
import { describeSelection } from './change-selection.ts';
import { formatExperimentCoverage } from './experiment-coverage.ts';
import { formatHandlerCoverage } from './handler-coverage.ts';
import { formatMetricTable } from './metric-summary.ts';
import {
  formatCount,
  formatNumber,
  wrapMessage,
  formatDuration,
  paint,
  getVerdictSign,
  visible,
  wrap,
  wrapAfterLabel,
  SHORT_HASH_DIGITS,
  type Style,
} from '../text/format.ts';
import { formatRoutes } from '../text/route-lines.ts';
import { formatNotes, listCampaignNotes } from '../text/note-lines.ts';
import {
  projectPath,
  findOrigin,
  formatProtocolOption,
  formatSetOptions,
  formatScenarioArgument,
  type PathFormatter,
} from '../reproduce.ts';
import { quoteShellArgument } from '../replay-command.ts';
import { alignLeft, displayName, formatTable } from '../../util/index.ts';
import { formatFailureName } from '../text/verdict-text.ts';
import { describeTotalEffect } from '../text/describe-fault.ts';

const MAX_NAMED_RUNS = 5;

const WIDTH = 100;

/**
 * Formats the result of a campaign. The last line is always `N passed, N failed, N inconclusive`.
 */
export function formatCampaign(
  result: CampaignResult,
  style: Style,
  requireCoverage: boolean,
  comparison: CampaignComparison | null = null,
  hasState = true,
): string[] {
  const { tally } = result;
  const outcome = evaluateCampaign(result, requireCoverage);
  const lines: string[] = [];
  for (const bucket of listBuckets(tally)) lines.push(...formatBucket(result, bucket, style), '');
  if (result.selection === undefined || result.seedsAsked > 0)
    lines.push(...formatTally(result, style));
  lines.push(...formatSelection(result));
  lines.push(...formatPlans(result), ...formatExperiments(result));
  if (comparison !== null) lines.push(...formatComparison(comparison));
  if (outcome.missed.length > 0) {
    lines.push('', `  Coverage goals missed${requireCoverage ? '' : ' (not required)'}`);
    for (const goal of outcome.missed) lines.push(`    ${goal}`);
  }
  lines.push(...formatHandlerCoverage(tally));
  lines.push(...formatKnownFailures(result));
  const notes = [...listCampaignNotes(tally), ...listCampaignCaveats(result)];
  if (outcome.verdict === 'passed') notes.push(...suggestSwarm(result));
  if (notes.length > 0) lines.push('', ...formatNotes(notes, style));
  if (outcome.reasons.length > 0) {
    lines.push('');
    for (const reason of outcome.reasons)
      lines.push(
        ...wrap(`  ${formatVerdictSign(outcome.verdict, style)} ${reason}`, WIDTH, '      '),
      );
  }
  const more = result.tally.divergenceCount - result.tally.divergences.length;
  if (more > 0) lines.push(`    and ${more} more non-deterministic runs`);
  if (result.ended !== 'complete') lines.push('', `  ${formatEndReason(result, hasState)}`);
  lines.push('', formatCampaignSummary(result));
  return lines;
}

export function formatCampaignSummary(result: Pick<CampaignResult, 'tally' | 'subjects'>): string {
  const { tally } = result;
  const errors = tally.errorCount === 0 ? '' : `, ${tally.errorCount} not checked`;
  const { passed, failed, inconclusive } = countOutcomes(result);
  return `${passed} passed, ${failed} failed, ${inconclusive} inconclusive${errors}`;
}

function formatVerdictSign(verdict: string, style: Style): string {
  if (verdict === 'nondeterministic') return '! NON-DETERMINISTIC ';
  return verdict === 'violated'
    ? getVerdictSign(style, 'violated')
    : getVerdictSign(style, 'inconclusive');
}

function formatEndReason(result: CampaignResult, hasState: boolean): string {
  const done = `${result.seedsDone}${result.seedsAsked === Infinity ? '' : ` of ${result.seedsAsked}`} seeds`;
  if (result.ended === 'time') return `Reached the time limit after ${done}.`;
  if (result.ended === 'state-file')
    return `Stopped after ${done}: cannot write the state file (${result.stateError ?? ''}). Free some disk space, choose another file with --state, or pass --no-state.`;
  return `Interrupted after ${done}${hasState ? '; continue with --resume' : ''}.`;
}

function formatBucket(result: CampaignResult, bucket: Bucket, style: Style): string[] {
  const head = `${getVerdictSign(style, 'violated')} ${bucket.scenario}: ${formatFailureName(bucket.signature, bucket.sentence)}`;
  const isExperiment =
    isExperimentCheck(bucket.property) || matchExperimentName(bucket.seed) !== null;
  const label = isExperiment ? 'Experiment' : 'Injected  ';
  const facts = `${bucket.count} of ${result.tally.runs} runs   shortest: seed ${bucket.seed}, ${bucket.events} events, trace ${bucket.hash.slice(0, 8)}`;
  return [
    paint(style, 'red', head),
    ...wrapMessage(bucket.sentence, WIDTH - 4).map((line) => `    ${line}`.trimEnd()),
    ...(bucket.injected === undefined
      ? []
      : wrapAfterLabel(`    ${label}  `, visible(bucket.injected), WIDTH)),
    paint(style, 'dim', `    ${facts}`),
    `    Reproduce   ${formatBucketCommand(result, bucket)}`,
    isExperiment
      ? `    Save        npx splitbrain corpus add ${formatRunArguments(result, bucket, projectPath)}`
      : `    Shrink      ${formatShrinkCommand(result, bucket)}`,
  ];
}

/**
 * Returns the command that replays the shortest run of a failure bucket. `formatPath` formats its
 * file paths.
 */
export function formatBucketCommand(
  result: CampaignResult,
  bucket: Bucket,
  formatPath: PathFormatter = projectPath,
): string {
  return `npx splitbrain replay ${formatRunArguments(result, bucket, formatPath)} --expect ${bucket.hash.slice(0, SHORT_HASH_DIGITS)}`;
}

function formatShrinkCommand(result: CampaignResult, bucket: Bucket): string {
  const { buckets, failed } = result.tally;
  // A run that violates several invariants is in several buckets.
  const isAmbiguous = Object.values(buckets).reduce((sum, { count }) => sum + count, 0) > failed;
  const option = isAmbiguous
    ? ` --signature ${quoteShellArgument(displayName(bucket.signature))}`
    : '';
  return `npx splitbrain shrink ${formatRunArguments(result, bucket, projectPath)}${option}`;
}

function formatRunArguments(
  { plan, subjects }: CampaignResult,
  { scenario, seed }: Bucket,
  formatPath: PathFormatter,
): string {
  const subject = subjects.find(({ document }) => document.name === scenario);
  const { word, option } = getScenarioArguments(scenario, subject, formatPath);
  const flags = [
    ...(plan.swarm ? ['--swarm'] : []),
    ...(generatesScenarios(plan.strategy) ? ['--strategy', plan.strategy] : []),
  ];
  return (
    [quoteShellArgument(word), '--seed', quoteShellArgument(seed), ...flags].join(' ') + option
  );
}

/**
 * Returns the command-line argument that identifies a scenario, and any option that it needs (with
 * a leading space).
 */
function getScenarioArguments(
  scenario: string,
  subject: Subject | undefined,
  formatPath: PathFormatter,
): { readonly word: string; readonly option: string } {
  const { file, overrides } = findOrigin(subject?.file ?? null);
  const protocol = subject?.document.protocol ?? '';
  if (subject?.recorded !== undefined) {
    // The campaign ran on another machine. The paths that it recorded are valid in every checkout
    // of the project.
    const { word, set, protocol: recordedProtocol } = subject.recorded;
    return {
      word,
      option:
        formatSetOptions(set) +
        (recordedProtocol?.file === undefined
          ? ''
          : ` --protocol ${quoteShellArgument(recordedProtocol.file)}`),
    };
  }
  return {
    word: formatScenarioArgument(scenario, file, formatPath),
    option: formatSetOptions(overrides) + formatProtocolOption(protocol, file, formatPath),
  };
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
  const mode = selection === undefined ? '--strategy systematic' : `--changed ${selection.commit}`;
  return listPlanCoverage(tally, selection).flatMap((coverage) => {
    const subject = subjects.find(({ document }) => document.name === coverage.scenario);
    const { word, option } = getScenarioArguments(coverage.scenario, subject, projectPath);
    return [
      '',
      ...formatPlanCoverage(
        coverage,
        `${quoteShellArgument(word)}${option} ${mode}`,
        subjects.length > 1,
      ),
    ];
  });
}

function formatExperiments({ tally, subjects }: CampaignResult): string[] {
  return listExperimentCoverage(tally).flatMap((coverage) => {
    const subject = subjects.find(({ document }) => document.name === coverage.scenario);
    const { word, option } = getScenarioArguments(coverage.scenario, subject, projectPath);
    const scenarioArguments = quoteShellArgument(word) + option;
    return ['', ...formatExperimentCoverage(coverage, scenarioArguments, subjects.length > 1)];
  });
}

function formatTally(result: CampaignResult, style: Style): string[] {
  const { tally, elapsedMs, workers } = result;
  const rate = (result.seedsDone - result.resumed) / (elapsedMs / 1_000);
  const lines = [
    `  ${tally.runs} ${tally.runs === 1 ? 'run' : 'runs'} in ${(elapsedMs / 1_000).toFixed(1)} s (${rate.toFixed(1)} seeds/s, ${formatCount(workers, 'worker')})   ` +
      `${formatDuration(tally.virtualUs)} virtual   ${formatNumber(tally.events)} events`,
    `  determinism check: ${formatCount(tally.verified, 'run')} repeated, ${tally.divergenceCount} diverged`,
  ];
  const pairs = Object.keys(tally.pairs).length;
  lines.push(
    `  last new behaviour ${(result.sinceNewMs / 1_000).toFixed(1)} s before the end (${pairs} distinct pairs of marks, faults, outcomes and verdicts)`,
    ...formatPropertyCounts(result),
  );
  const requests = tally.requests === undefined ? '' : formatRequestCounts(tally.requests);
  if (requests !== '') lines.push('', `  responses      ${requests}`);
  for (const [scenario, { counts }] of listRoutes(tally))
    lines.push(
      '',
      ...formatRoutes(counts, style, 2, result.subjects.length > 1 ? scenario : undefined),
    );
  const operations = Object.entries(tally.operations);
  if (operations.length > 0) {
    const rows = operations.map(([f, { ok, fail, info, okDuringFaults }]) => [
      f,
      ok,
      fail,
      info,
      okDuringFaults,
    ]);
    lines.push(
      '',
      ...formatCounts(['operations', 'ok', 'fail', 'unknown', 'ok during faults'], rows),
    );
  }
  const faults = Object.entries(tally.faults).sort(([a], [b]) => (a < b ? -1 : 1));
  if (faults.length > 0) {
    const warning = paint(style, 'yellow', '  <- never had an effect');
    const rows = faults.map(([kind, { drawn, began, bit, effect }]) => [
      displayName(kind),
      drawn,
      began,
      bit,
      bit === 0 ? `0${warning}` : describeTotalEffect(kind, effect),
    ]);
    lines.push(
      '',
      ...formatCounts(['faults', 'scheduled', 'injected', 'effective', 'total effect'], rows),
    );
  }
  const marks = countMarks(result);
  if (marks.length > 0)
    lines.push('', `  marks          ${marks.map(([mark, runs]) => `${mark} ${runs}`).join(', ')}`);
  lines.push(...formatMetricTable(result));
  return lines;
}

/**
 * Formats one row for each property that did not pass in every run, and one line for all the
 * others.
 */
function formatPropertyCounts({ tally, subjects }: CampaignResult): string[] {
  const rows = Object.entries(tally.verdicts);
  if (rows.length === 0) return [];
  const never = rows.filter(([, { notJudged }]) => notJudged === countOrdinaryRuns(tally));
  const isPlain = ([, verdicts]: (typeof rows)[number]): boolean =>
    Object.keys(verdicts).every((verdict) => verdict === 'holds');
  const listed = rows.filter((row) => !isPlain(row) && !never.includes(row));
  const getName = ([name]: (typeof rows)[number]): string =>
    subjects.length === 1 ? name.slice(name.indexOf('/') + 1) : name;
  const names = listed.map(getName).map(displayName);
  const others = rows.length - listed.length - never.length;
  const hasUnchecked = listed.some(([, { notJudged = 0 }]) => notJudged > 0);
  const head = ['properties', 'passed', 'violated', 'inconclusive', 'not exercised'];
  if (hasUnchecked) head.push('not checked');
  const counts = listed.map(([, verdicts], index) => {
    const { holds = 0, violated = 0, inconclusive = 0, vacuous = 0, notJudged = 0 } = verdicts;
    const cells = [names[index]!, holds - notJudged, violated, inconclusive, vacuous];
    return hasUnchecked ? [...cells, notJudged] : cells;
  });
  const lines = ['', ...formatCounts(head, counts)];
  if (others > 0)
    lines.push(
      `    ${formatCount(others, `${listed.length > 0 ? 'other ' : ''}property`, `${listed.length > 0 ? 'other ' : ''}properties`)} passed in every run`,
    );
  if (Object.keys(tally.operations).length === 0 && isOnlyServices(rows.map(getName)))
    lines.push('    responses were not checked: the clients do not call `record()`');
  if (never.length > 0)
    lines.push(
      ...wrap(
        `${never.map(getName).map(displayName).join(', ')}: not checked in any run; \`splitbrain run -v\` shows why`,
        WIDTH - 4,
        '  ',
      ).map((line) => `    ${line}`),
    );
  return lines;
}

/** Returns whether only the built-in service checks ran, with no user-defined rule or model. */
function isOnlyServices(properties: readonly string[]): boolean {
  const known = [NO_EXCEPTIONS, COVERAGE, ...SERVICE_INVARIANTS.map(({ name }) => name)];
  const others = properties.filter((name) => !isCheckName(name) && !isExperimentCheck(name));
  return others.length === known.length && known.every((name) => others.includes(name));
}

function formatComparison({ appeared, ongoing, gone }: CampaignComparison): string[] {
  const kinds = (names: readonly string[], word: string): string[] =>
    names.map((name) => `    ${alignLeft(word, 8)} ${displayName(name)}`);
  const all = [...kinds(appeared, 'new'), ...kinds(ongoing, 'ongoing'), ...kinds(gone, 'gone')];
  return all.length === 0 ? [] : ['', '  compared with the previous campaign', ...all];
}

/**
 * Lists the known failures from the corpus and whether each occurred. A failure that did not occur
 * is not necessarily fixed.
 */
function formatKnownFailures({ tally, plan: { known = [] } }: CampaignResult): string[] {
  if (known.length === 0) return [];
  const seen = listBuckets({ buckets: tally.known ?? {} });
  const unseen = known.filter(({ signature }) => seen.every((one) => one.signature !== signature));
  return [
    '',
    '  known failures (these do not fail the campaign)',
    ...seen.map(
      ({ scenario, signature, count, seed }) =>
        `    ${scenario}: ${displayName(signature)}   ${count} of ${tally.runs} runs, for example seed ${seed}`,
    ),
    ...unseen.map(
      ({ signature }) =>
        `    ${displayName(signature)}   not seen: \`splitbrain corpus verify\` checks whether it is fixed`,
    ),
  ];
}

/**
 * Formats a table in which each row is a name and its counts. The names are indented below the
 * header.
 */
function formatCounts(
  head: readonly string[],
  rows: readonly (readonly (string | number)[])[],
): string[] {
  const cells = rows.map(([name, ...counts]) => [`  ${name!}`, ...counts.map(String)]);
  return formatTable([head, ...cells], { indent: 2, gap: 1, minWidths: [14, 8, 8, 8, 8] });
}

/**
 * Describes how much of a systematic plan a campaign covered, and how to run the rest.
 * @param planArguments The command-line arguments that select the scenario and its planned runs.
 */
function formatPlanCoverage(
  coverage: PlanCoverage,
  planArguments: string,
  showsName: boolean,
): string[] {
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
    lines.push(
      `    ${coverage.remaining} left: npx splitbrain fuzz ${planArguments} --seeds ${coverage.remainingSeeds}`,
    );
  return lines;
}
