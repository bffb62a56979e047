import type { MutantResult, MutationTestResult, SearchSummary } from '../../search/index.ts';
import type { RunOutcome } from '../../scenario/index.ts';
import { paint, wrapEntries, getVerdictSign, type Style } from '../text/format.ts';
import { measureWidest, formatTable } from '../../util/index.ts';

/** Returns whether a search or the bug's dedicated scenario detected it. */
function isFound(bug: MutantResult): boolean {
  return bug.hunts.some(({ foundIn }) => foundIn > 0) || (bug.scripted?.by ?? null) !== null;
}

/** A false alarm fails. A bug that was not found, or a run that could not be checked, is inconclusive. */
export function getMutationOutcome(result: MutationTestResult): RunOutcome {
  const { bugs, correct, interrupted, abortedSearches, uncheckedRuns } = result;
  if (correct.falseAlarms > 0) return 'failed';
  const isComplete = !interrupted && abortedSearches + uncheckedRuns === 0;
  return isComplete && bugs.length > 0 && bugs.every(isFound) ? 'passed' : 'inconclusive';
}

/**
 * Formats the mutation testing results: the property that caught each bug, the seeds that it took,
 * and whether the client history alone would have revealed it.
 */
export function formatKillTable(result: MutationTestResult, style: Style): string[] {
  const rows = result.bugs.map((bug) => formatBugRow(bug, style));
  const head = [
    '',
    'bug',
    'rarity',
    ...(result.bugs[0]?.hunts ?? []).map(formatHeader),
    'caught by',
    'history only',
    'dedicated scenario',
  ];
  const [header = '', ...table] = formatTable([head, ...rows]);
  const { width = Infinity } = style;
  const isTable = measureWidest([header, ...table]) <= width;
  const lines = isTable ? [paint(style, 'dim', header)] : [];
  for (const [index, row] of rows.entries())
    for (const line of isTable ? [table[index]!] : formatAsList(head, row, width))
      lines.push(isFound(result.bugs[index]!) ? line : paint(style, 'yellow', line));
  const { correct } = result;
  const found = result.bugs.filter(isFound).length;
  lines.push('', `${found} of ${result.bugs.length} bugs found`);
  for (const { id, hunts } of result.bugs) {
    const goal = hunts.find(({ missedGoal }) => missedGoal !== undefined)?.missedGoal;
    if (goal !== undefined && hunts.every(({ by }) => by === null))
      lines.push(`  found by a missed goal: ${id} (no ${goal})`);
  }
  for (const [index, { strategy }] of (result.bugs[0]?.hunts ?? []).entries())
    lines.push(
      `  ${formatStrategy(
        strategy,
        result.bugs.map(({ hunts: searches }) => searches[index]!),
      )}`,
    );
  const blackBox = result.bugs.flatMap(({ blackBox: one }) => (one === null ? [] : [one]));
  if (blackBox.length > 0) lines.push(`  ${formatStrategy('random, history only', blackBox)}`);
  lines.push(
    `correct code: ${correct.falseAlarms} false alarms in ${correct.seeds} seeds`,
    ...Object.entries(correct.alarmSeeds).map(
      ([signature, seed]) => `  ${signature}   seed ${seed}`,
    ),
    ...correct.errors.slice(0, 10).map((error) => `  not checked: ${error}`),
  );
  return lines;
}

/** Formats a row for a terminal that is too narrow for the table. */
function formatAsList(
  [, , ...head]: readonly string[],
  [sign, id, ...cells]: readonly string[],
  width: number,
): string[] {
  const entries = cells.flatMap((cell, column) => (cell === '' ? [] : `${head[column]!} ${cell}`));
  return [`${sign!} ${id!}`, ...wrapEntries(entries, width - 4).map((line) => `    ${line}`)];
}

function formatHeader({ strategy }: SearchSummary): string {
  return `${strategy}: seeds`;
}

function formatBugRow(bug: MutantResult, style: Style): string[] {
  const { definition, hunts: searches, blackBox, scripted } = bug;
  const by = searches.find((search) => search.by !== null)?.by ?? scripted?.by ?? '';
  const expected = by === '' || definition.caughtBy.includes(by) ? '' : ' (unexpected)';
  return [
    getVerdictSign(style, isFound(bug) ? 'holds' : 'violated'),
    definition.id,
    definition.rarity,
    ...searches.map(formatSearchCell),
    `${by}${expected}`,
    blackBox === null
      ? ''
      : `${formatSearchCell(blackBox)}${blackBox.by === null ? '' : ` ${blackBox.by}`}`,
    scripted === null ? '' : `${scripted.scenario}: ${scripted.by ?? 'not caught'}`,
  ];
}

/**
 * Formats the median seed count: `17`, or `17 (2 of 3)` if only some searches found the bug.
 * Returns `-` if none found it, and an empty string if none ran.
 */
function formatSearchCell({ foundIn, repeats, seeds }: SearchSummary): string {
  if (repeats === 0) return '';
  if (foundIn === 0) return '-';
  return foundIn === repeats ? String(seeds) : `${seeds} (${foundIn} of ${repeats})`;
}

function formatStrategy(name: string, hunts: readonly SearchSummary[]): string {
  const searches = hunts.reduce((sum, { repeats }) => sum + repeats, 0);
  const found = hunts.reduce((sum, { foundIn }) => sum + foundIn, 0);
  const bugs = hunts.filter(({ foundIn }) => foundIn > 0).length;
  const seeds = hunts.reduce((sum, search) => sum + search.seeds, 0);
  const seconds = hunts.reduce((sum, { milliseconds }) => sum + milliseconds, 0) / 1_000;
  return `${name}: ${bugs} bugs found, in ${found} of ${searches} searches; sum of medians: ${seeds} seeds, ${seconds.toFixed(1)} CPU s`;
}

/** Converts the results to the JSON format in docs/reference/output.md. */
export function serializeMutationResults(result: MutationTestResult): Record<string, unknown> {
  return {
    bugs: result.bugs.map((bug) => {
      const best = bug.hunts.find(({ foundIn }) => foundIn > 0);
      return {
        id: bug.id,
        protocol: bug.protocol,
        found: isFound(bug),
        by: best?.by ?? bug.scripted?.by ?? null,
        seeds: best?.seeds ?? bug.hunts[0]?.seeds ?? 0,
        events: best?.events ?? bug.hunts[0]?.events ?? 0,
        rarity: bug.definition.rarity,
        caughtBy: bug.definition.caughtBy,
        strategies: bug.hunts,
        blackBox: bug.blackBox,
        scripted: bug.scripted,
      };
    }),
    correct: result.correct,
    outcome: getMutationOutcome(result),
    interrupted: result.interrupted,
    elapsedMs: Math.round(result.elapsedMs),
  };
}
