import type { MutantResult, MutationTestResult, SearchSummary } from '../../search/index.ts';

interface SearchSettings {
  readonly budget: number;
  readonly repeats: number;
}

/** Compares the strategies in Markdown: a summary, then each bug's median seeds or states. */
export function formatStrategiesTable(
  result: MutationTestResult,
  { budget, repeats }: SearchSettings,
): string[] {
  const names = (result.bugs[0]?.hunts ?? []).map(({ strategy }) => strategy);
  const getSummaries = (index: number): SearchSummary[] =>
    result.bugs.map(({ hunts: searches }) => searches[index]!);
  return [
    `Each strategy ran ${repeats} searches of at most ${budget} seeds for each of ${result.bugs.length} bugs. The exhaustive strategy is not random, so it ran once. ` +
      `On the same seeds, the correct code raised ${result.correct.falseAlarms} false alarms in ${result.correct.seeds} seeds and states.`,
    '',
    '| strategy | bugs found | successful searches | found by no other | CPU s (sum of medians) |',
    '| --- | --- | --- | --- | --- |',
    ...names.map((name, index) => formatSummaryRow(name, getSummaries(index), result.bugs, index)),
    '',
    'Each cell is the median number of seeds to detection, or of states for exhaustive. `-` means not found, and `(1/3)` means found by one of three searches.',
    '',
    `| bug | ${names.join(' | ')} | caught by |`,
    `| --- | ${names.map(() => '---').join(' | ')} | --- |`,
    ...result.bugs.map(formatBugRow),
  ];
}

function formatSummaryRow(
  name: string,
  hunts: readonly SearchSummary[],
  bugs: readonly MutantResult[],
  index: number,
): string {
  const found = hunts.filter(({ foundIn }) => foundIn > 0).length;
  const searches = hunts.reduce((sum, summary) => sum + summary.repeats, 0);
  const finding = hunts.reduce((sum, { foundIn }) => sum + foundIn, 0);
  const alone = bugs.filter(
    (bug) =>
      bug.hunts[index]!.foundIn > 0 &&
      bug.hunts.every(({ foundIn }, other) => other === index || foundIn === 0),
  ).length;
  const seconds = hunts.reduce((sum, { milliseconds }) => sum + milliseconds, 0) / 1_000;
  return `| ${name} | ${found} of ${hunts.length} | ${finding} of ${searches} | ${alone} | ${seconds.toFixed(0)} |`;
}

function formatBugRow({ definition, hunts: searches }: MutantResult): string {
  const by = searches.find((summary) => summary.by !== null)?.by ?? '';
  const cells = searches.map(({ foundIn, repeats, seeds }) => {
    if (foundIn === 0) return '-';
    const share = foundIn === repeats ? '' : ` (${foundIn}/${repeats})`;
    return `${seeds}${share}`;
  });
  return `| ${definition.id} | ${cells.join(' | ')} | ${by} |`;
}
