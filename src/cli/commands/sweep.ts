import type { Figure } from '../../protocols/index.ts';
import { formatVerdict } from '../../report/index.ts';
import { formatMetric, getVerdictLabel, isFailure, runScenario } from '../../scenario/index.ts';
import { listOverrideSets, parseSweep, withChanges } from '../inputs/changed-scenarios.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { loadScenario, printWarnings, selectScenarios } from '../inputs/find-scenarios.ts';
import { print, printStderr } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { formatTable } from '../../util/index.ts';

export interface SweepOptions {
  /** The key and its values, such as `network.latency=1ms,10ms,100ms`. */
  readonly over: string;
  readonly metric: readonly string[];
  readonly seeds: number;
  readonly set?: readonly string[];
  readonly json?: boolean;
}

interface Step {
  readonly value: string;
  /** The median of each metric over the seeds. A metric that no run measured is missing. */
  readonly figures: ReadonlyMap<string, Figure>;
  /** Number of runs with an unexpected violation or without a verdict. */
  readonly notPassed: number;
  /** For each property that is declared or was violated, the number of runs with each verdict. */
  readonly properties: Readonly<Record<string, Record<string, number>>>;
}

/**
 * Implements `splitbrain sweep`, which runs a scenario with several values of one key and shows
 * where each metric changes most.
 */
export function sweep(name: string, options: SweepOptions): number {
  const { key, values } = parseSweep(options.over);
  if (options.set?.some((change) => change.startsWith(`${key}=`)) === true)
    printStderr(`warning: --set ${key} has no effect together with --over ${key}: remove it`);
  const entries = selectScenarios([name]);
  if (entries.length > 1)
    throw new CommandError(`"${name}" matches ${entries.length} scenarios; name one of them`);
  const progress = new ProgressPrinter('auto', options.json === true);
  const changes = listOverrideSets(options);
  const steps = values.map((value, index): Step => {
    progress.show(`${key} ${value}, ${index + 1} of ${values.length}`);
    const [entry] = withChanges(entries, changes[index]);
    return { value, ...measureMedians(entry!.file, options) };
  });
  progress.clear();
  const unknown = options.metric.find((figure) => steps.every((step) => !step.figures.has(figure)));
  if (unknown !== undefined)
    throw new CommandError(
      `--metric ${unknown}: no run measured it. \`splitbrain list --metrics\` lists the names`,
    );
  if (options.json === true) {
    const plain = steps.map(({ value, figures: metrics, notPassed, properties }) => ({
      value,
      notPassed,
      properties,
      figures: [...metrics.values()],
    }));
    print(JSON.stringify({ scenario: name, key, steps: plain }, null, 2));
  } else for (const line of formatSweep(key, steps, options.metric)) print(line);
  for (const { value, notPassed, properties } of steps)
    if (notPassed > 0)
      printStderr(
        `warning: with ${key}=${value}, ${notPassed} of ${options.seeds} runs failed or were inconclusive${formatVerdicts(properties)}`,
      );
  return 0;
}

function formatVerdicts(properties: Step['properties']): string {
  return Object.entries(properties)
    .map(([name, counts]) => {
      const parts = Object.entries(counts).map(
        ([verdict, runs]) => `${runs} ${formatVerdict(verdict)}`,
      );
      return `\n  ${name}: ${parts.join(', ')}`;
    })
    .join('');
}

function measureMedians(file: string, { seeds, metric }: SweepOptions): Omit<Step, 'value'> {
  const scenario = loadScenario(file);
  printWarnings(scenario);
  const measured = new Map<string, Figure[]>();
  const verdicts: Record<string, Record<string, number>> = {};
  let notPassed = 0;
  for (let seed = 1; seed <= seeds; seed += 1) {
    const {
      figures: metrics,
      unsupported,
      properties,
    } = runScenario({ ...scenario, runsToEnd: true }, { seed: String(seed) });
    // Metrics from a run that stopped early would be misleading.
    if (unsupported[0] !== undefined)
      throw new CommandError(`seed ${seed}: ${unsupported[0].message}`, EXIT.inconclusive);
    if (
      properties.some(
        (one) =>
          (one.verdict === 'inconclusive' && !one.cutShort) ||
          (one.verdict === 'violated' && isFailure(one)),
      )
    )
      notPassed += 1;
    for (const one of properties) {
      const counts = (verdicts[one.name] ??= {});
      const verdict = getVerdictLabel(one);
      counts[verdict] = (counts[verdict] ?? 0) + 1;
    }
    for (const one of metrics)
      if (metric.includes(one.name))
        measured.set(one.name, [...(measured.get(one.name) ?? []), one]);
  }
  const medians = new Map(
    [...measured].map(([name, all]) => {
      const sorted = all.toSorted((a, b) => a.value - b.value);
      return [name, sorted[(sorted.length - 1) >> 1]!];
    }),
  );
  const reported = Object.entries(verdicts).filter(
    ([name, counts]) => name in scenario.declared || 'violated' in counts,
  );
  return { figures: medians, notPassed, properties: Object.fromEntries(reported) };
}

function formatSweep(key: string, steps: readonly Step[], metrics: readonly string[]): string[] {
  const formatCell = (figure: Figure | undefined): string =>
    figure === undefined ? '-' : formatMetric(figure);
  const rows = [
    [key, ...metrics],
    ...steps.map((step) => [
      step.value,
      ...metrics.map((name) => formatCell(step.figures.get(name))),
    ]),
  ];
  return [
    ...formatTable(rows, { gap: 3 }),
    '',
    ...metrics.map((name) => describeLargestChange(key, steps, name)),
  ];
}

/** Describes the pair of adjacent values between which a metric changes most. */
function describeLargestChange(key: string, steps: readonly Step[], name: string): string {
  const known = steps.filter(({ figures: metrics }) => metrics.has(name));
  const getValue = (step: Step): number => step.figures.get(name)!.value;
  let [from, to] = [known[0]!, known[0]!];
  for (const [index, step] of known.entries()) {
    const next = known[index + 1];
    if (next === undefined) break;
    if (Math.abs(getValue(next) - getValue(step)) > Math.abs(getValue(to) - getValue(from)))
      [from, to] = [step, next];
  }
  if (getValue(from) === getValue(to)) return `${name} is the same for all values.`;
  const [before, after] = [from, to].map((step) => formatMetric(step.figures.get(name)!));
  return `${name} changes the most between ${key} ${from.value} and ${to.value}: from ${before!} to ${after!}.`;
}
