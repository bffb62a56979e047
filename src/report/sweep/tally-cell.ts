// Summarizes the runs of one combination of a sweep.

import type { Figure } from '../../protocols/index.ts';
import {
  getOutcome,
  getVerdictLabel,
  listMetricDefinitions,
  type RunOutcome,
  type RunResult,
  type Scenario,
} from '../../scenario/index.ts';

/** Its `value` is the median. */
export interface CellMetric extends Figure {
  /** The number of runs that measured it. */
  readonly runs: number;
  /** If neither direction is better, the value that is farthest from the median. */
  readonly worst: number;
  /** The first seed with the worst value. */
  readonly seed: string;
}

export interface CellTally {
  /** The worst outcome of its runs. */
  readonly verdict: RunOutcome;
  /** The seeds that have this verdict. */
  readonly seeds: readonly string[];
  /** The properties that kept those runs from passing. */
  readonly reasons: readonly string[];
  /** The number of runs that failed or were inconclusive. */
  readonly notPassed: number;
  /** For each property that is declared or was violated, the number of runs with each verdict. */
  readonly properties: Readonly<Record<string, Record<string, number>>>;
  /** A metric that no run measured is missing. */
  readonly figures: readonly CellMetric[];
}

type Sample = Figure & { readonly seed: string };

const WORST_FIRST: readonly RunOutcome[] = ['failed', 'inconclusive', 'passed'];

/** Keeps no run, so the memory does not grow with the seeds. */
export function tallyCell(
  scenario: Scenario,
  runs: Iterable<RunResult>,
  names: readonly string[],
): CellTally {
  const outcomes: { seed: string; outcome: RunOutcome; reasons: string[] }[] = [];
  const counts: Record<string, Record<string, number>> = {};
  const samples: Sample[] = [];
  for (const { seed, properties, figures } of runs) {
    const outcome = getOutcome(properties);
    const reasons = properties.filter(
      (one) => outcome !== 'passed' && getOutcome([one]) === outcome,
    );
    outcomes.push({ seed, outcome, reasons: reasons.map(({ name }) => name) });
    for (const property of properties) {
      const [own, label] = [(counts[property.name] ??= {}), getVerdictLabel(property)];
      own[label] = (own[label] ?? 0) + 1;
    }
    for (const figure of figures)
      if (names.includes(figure.name)) samples.push({ ...figure, seed });
  }
  const verdict = WORST_FIRST.find((one) => outcomes.some(({ outcome }) => outcome === one))!;
  const worst = outcomes.filter(({ outcome }) => outcome === verdict);
  const { subject, servers, workload, declared } = scenario;
  const definitions = listMetricDefinitions(subject, servers, workload?.keyNames);
  const reported = Object.entries(counts).filter(
    ([name, own]) => name in declared || 'violated' in own,
  );
  return {
    verdict,
    seeds: worst.map(({ seed }) => seed),
    reasons: [...new Set(worst.flatMap(({ reasons }) => reasons))],
    notPassed: outcomes.filter(({ outcome }) => outcome !== 'passed').length,
    properties: Object.fromEntries(reported),
    figures: [...Map.groupBy(samples, ({ name }) => name)].map(([name, own]) =>
      summarize(own, definitions.find((one) => one.name === name)?.better),
    ),
  };
}

function summarize(samples: readonly Sample[], better: 'high' | 'neither' | undefined): CellMetric {
  const sign = better === 'high' ? -1 : 1;
  const bestFirst = samples.toSorted((a, b) => sign * (a.value - b.value));
  const { name, unit, value: median } = bestFirst[(samples.length - 1) >> 1]!;
  const harm = ({ value }: Sample): number =>
    better === 'neither' ? Math.abs(value - median) : sign * value;
  const { value: worst, seed } = samples.reduce((a, b) => (harm(b) > harm(a) ? b : a));
  return { name, unit, value: median, worst, seed, runs: samples.length };
}
