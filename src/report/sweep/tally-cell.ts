// Summarizes the runs of one combination of a sweep.

import type { Figure } from '../../protocols/index.ts';
import {
  getOutcome,
  isFailure,
  listMetricDefinitions,
  type RunOutcome,
  type RunResult,
  type Scenario,
} from '../../scenario/index.ts';
import { getOrCreate } from '../../util/index.ts';

export interface CellMetric extends Pick<Figure, 'name' | 'unit'> {
  /** The number of runs that measured it. */
  readonly runs: number;
  readonly median: number;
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
  readonly properties: readonly string[];
  /** The properties that the scenario expects to be violated, and that some run violated. */
  readonly expected: readonly string[];
  /** A metric that no run measured is missing. */
  readonly metrics: readonly CellMetric[];
}

type Sample = Figure & { readonly seed: string };

const WORST_FIRST: readonly RunOutcome[] = ['failed', 'inconclusive', 'passed'];

/** Keeps no run, so the memory does not grow with the seeds. */
export function tallyCell(
  scenario: Scenario,
  runs: Iterable<RunResult>,
  names: readonly string[],
): CellTally {
  const outcomes = new Map<RunOutcome, { seeds: string[]; properties: Set<string> }>();
  const expected = new Set<string>();
  const samples: Sample[] = [];
  for (const { seed, properties, figures } of runs) {
    const outcome = getOutcome(properties);
    const own = getOrCreate(outcomes, outcome, () => ({
      seeds: [],
      properties: new Set<string>(),
    }));
    own.seeds.push(seed);
    for (const property of properties) {
      if (outcome !== 'passed' && getOutcome([property]) === outcome)
        own.properties.add(property.name);
      if (property.verdict === 'violated' && !isFailure(property)) expected.add(property.name);
    }
    for (const figure of figures)
      if (names.includes(figure.name)) samples.push({ ...figure, seed });
  }
  const verdict = WORST_FIRST.find((outcome) => outcomes.has(outcome))!;
  const { seeds, properties } = outcomes.get(verdict)!;
  const { subject, servers, workload } = scenario;
  const definitions = listMetricDefinitions(subject, servers, workload?.keyNames);
  const metrics = [...Map.groupBy(samples, ({ name }) => name)].map(([name, own]) =>
    summarize(own, definitions.find((one) => one.name === name)?.better),
  );
  return { verdict, seeds, properties: [...properties], expected: [...expected], metrics };
}

function summarize(samples: readonly Sample[], better: 'high' | 'neither' | undefined): CellMetric {
  const sign = better === 'high' ? -1 : 1;
  const bestFirst = samples.toSorted((a, b) => sign * (a.value - b.value));
  const { name, unit, value: median } = bestFirst[(samples.length - 1) >> 1]!;
  const harm = ({ value }: Sample): number =>
    better === 'neither' ? Math.abs(value - median) : sign * value;
  const { value: worst, seed } = samples.reduce((a, b) => (harm(b) > harm(a) ? b : a));
  return { name, unit, runs: samples.length, median, worst, seed };
}
