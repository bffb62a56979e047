import { outputPath, describeRow, isOurs, summarizeDiff } from '../../report/index.ts';
import type { RunResult } from '../../scenario/index.ts';
import { openRun } from '../runs/open-run.ts';
import {
  type ReportOptions,
  findDivergenceData,
  traceRun,
  type ReportParts,
} from './run-report.ts';

/** Builds a report that compares two runs from the point where they diverge. */
export function buildComparisonReport(
  first: string,
  second: string,
  options: ReportOptions,
): ReportParts {
  const left = traceRun(openRun(first, options.seed));
  const right = traceRun(openRun(second, options.seed));
  const text = describeDifference(left.result, right.result);
  return {
    data: {
      title: `${left.opened.scenario.name} and ${right.opened.scenario.name} - splitbrain`,
      runs: [left.data, right.data],
      divergence: {
        ...findDivergenceData(left.result, right.result, text),
        summary: summarizeDiff(left.result, right.result),
      },
    },
    file: outputPath('reports', 'compare.html'),
    nondeterministic: false,
    warnings: [],
  };
}

function describeDifference(left: RunResult, right: RunResult): string[] {
  const { event, rows } = findDivergenceData(left, right, []);
  if (event === null) return [`The runs are identical: trace ${left.hash}, ${left.events} events.`];
  const side = ({ trace, scenario }: RunResult, row: number): string =>
    row < 0
      ? 'the run had ended'
      : describeRow(trace.row(row), [...scenario.servers, ...scenario.clients], {
          namesNodes: isOurs(scenario),
        }).trim();
  return [`A: ${side(left, rows[0])}`, `B: ${side(right, rows[1])}`];
}
