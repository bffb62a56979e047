import {
  countMarks,
  listRoutes,
  type CampaignComparison,
  type CampaignResult,
} from '../../search/index.ts';
import { alignLeft, formatTable } from '../../util/index.ts';
import { describeTotalEffect } from '../text/describe-fault.ts';
import { formatCount, formatDuration, formatNumber, paint, type Style } from '../text/format.ts';
import { formatRoutes } from '../text/route-lines.ts';
import { isNeverChecked, listRows } from './campaign-coverage.ts';
import { formatRequestCounts } from '../../scenario/index.ts';

/** Formats the counts of a campaign, which `--verbose` adds to its summary. */
export function formatCampaignTables(result: CampaignResult, style: Style): string[] {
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
      kind,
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
  // These have lines of their own, with a seed.
  const own = Object.values(result.tally.ownMarks ?? {}).flat();
  const marks = countMarks(result).filter(([mark]) => !own.some(({ name }) => name === mark));
  if (marks.length > 0)
    lines.push(
      '',
      `  marks          ${marks.map(([mark, runs]) => `${mark} (${formatCount(runs, 'run')})`).join(', ')}`,
    );
  return lines;
}

/**
 * Formats one row for each property that was checked but did not pass in every run, and one line
 * for those that did.
 */
function formatPropertyCounts(result: CampaignResult): string[] {
  const { subjects } = result;
  const rows = listRows(result)
    .filter(({ counts }) => !isNeverChecked(counts))
    .map(({ scenario, property, counts }) => [`${scenario}/${property}`, counts] as const);
  if (rows.length === 0) return [];
  const listed = rows.filter(([, counts]) => Object.keys(counts).some((key) => key !== 'holds'));
  const names = listed.map(([name]) =>
    subjects.length === 1 ? name.slice(name.indexOf('/') + 1) : name,
  );
  const others = rows.length - listed.length;
  const hasUnchecked = listed.some(([, { notJudged = 0 }]) => notJudged > 0);
  const head = ['properties (runs)', 'passed', 'violated', 'inconclusive', 'not exercised'];
  if (hasUnchecked) head.push('not checked');
  const counts = listed.map(([, verdicts], index) => {
    const { holds = 0, violated = 0, inconclusive = 0, vacuous = 0, notJudged = 0 } = verdicts;
    const cells = [names[index]!, holds, violated, inconclusive, vacuous];
    return hasUnchecked ? [...cells, notJudged] : cells;
  });
  const lines = ['', ...formatCounts(head, counts)];
  if (others > 0)
    lines.push(
      `    ${formatCount(others, `${listed.length > 0 ? 'other ' : ''}property`, `${listed.length > 0 ? 'other ' : ''}properties`)} passed in every run`,
    );
  return lines;
}

export function formatComparison({ appeared, ongoing, gone }: CampaignComparison): string[] {
  const kinds = (names: readonly string[], word: string): string[] =>
    names.map((name) => `    ${alignLeft(word, 8)} ${name}`);
  const all = [...kinds(appeared, 'new'), ...kinds(ongoing, 'ongoing'), ...kinds(gone, 'gone')];
  return all.length === 0 ? [] : ['', '  compared with the previous campaign', ...all];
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
