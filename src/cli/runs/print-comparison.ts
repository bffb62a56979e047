import {
  findOrigin,
  formatCommand,
  formatComparison,
  MAX_COMPARED_RUNS,
  selectScenario,
} from '../../report/index.ts';
import type { RunResult, Scenario } from '../../scenario/index.ts';
import { describeNotFound, listSettingDifferences, parseUnchecked } from '../../search/index.ts';
import {
  isBundled,
  listAllScenarios,
  matchScenarios,
  readSource,
} from '../inputs/find-scenarios.ts';
import { getStdoutStyle, print, printLines, printStderr } from '../io/output.ts';
import { quoteShellArgument } from '../../util/index.ts';

/** Prints a few runs side by side. After a single run, it suggests the scenario's baseline. */
export function printComparison(
  results: readonly RunResult[],
  options: { readonly color?: boolean; readonly ascii?: boolean },
): void {
  if (results.length === 1) suggestBaseline(results[0]!.scenario);
  if (results.length < 2 || results.length > MAX_COMPARED_RUNS) return;
  const documents = results.map(({ scenario }) => parseUnchecked(readSource(scenario.file!)));
  const lines = formatComparison(
    results,
    listSettingDifferences(documents),
    getStdoutStyle(options),
  );
  if (lines.length > 0) printLines(['', ...lines, '']);
}

function suggestBaseline({ name, file, baseline, subject }: Scenario): void {
  if (baseline === undefined) return;
  const known = listAllScenarios();
  if (matchScenarios(baseline, known).length === 0) {
    const names = known.map((entry) => entry.name);
    printStderr(`warning: ${file!}: baseline: ${describeNotFound(baseline, names)}`);
    return;
  }
  // `--set` would apply to the baseline too, so the scenarios are compared as they are written.
  const original = findOrigin(file).file!;
  const run = isBundled(original) ? { target: name } : selectScenario(name, original, subject.name);
  print(`  Compare   ${formatCommand(`run ${quoteShellArgument(baseline)}`, run)}`);
}
