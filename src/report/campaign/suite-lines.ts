import { getProtocolFile } from '../../scenario/index.ts';
import { listGoals, type ScenarioResult, type Tally } from '../../search/index.ts';
import { formatTable } from '../../util/index.ts';
import { summarizeAdmin } from '../text/evidence-lines.ts';
import { formatCount, formatNumber, visible, wrapMessage } from '../text/format.ts';

/** Formats one line for each suite, with its runs and what they exercised. */
export function formatSuiteLines(
  tally: Tally,
  suites: readonly ScenarioResult[],
  width: number,
): string[] {
  if (suites.length === 0) return [];
  const rows = suites.map((suite) => {
    const { name, protocol, runs, operations = 0, faults = 0 } = suite;
    const goals = listGoals(tally).filter(({ scenario }) => scenario === name);
    const reached = goals.filter((goal) => goal.runs > 0).length;
    const counts = goals.length === 0 ? [] : [`${reached} of ${formatCount(goals.length, 'goal')}`];
    for (const kind of ['excused', 'undecided', 'vacuous'] as const) {
      const count = suite[kind] ?? 0;
      if (count > 0)
        counts.push(`${formatNumber(count)} ${kind === 'vacuous' ? 'partly exercised' : kind}`);
    }
    return [
      getProtocolFile(protocol) === null || protocol === name ? name : `${name} (${protocol})`,
      formatCount(runs, 'run'),
      formatCount(operations, 'operation'),
      formatCount(faults, 'fault'),
      counts.join(', '),
    ].map((cell) => visible(cell));
  });
  return formatTable(rows, { indent: 2 }).flatMap((line, index) => {
    const admin = summarizeAdmin(Object.entries(tally.admin?.[suites[index]!.name] ?? {}));
    return [
      ...wrapMessage(line, width, '  '),
      ...(admin === '' ? [] : wrapMessage(`    ${admin}`, width, '    ')),
    ];
  });
}
