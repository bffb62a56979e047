// Summarizes the runs of one combination of a sweep.

import type { Figure } from '../../protocols/index.ts';
import {
  getOutcome,
  getVerdictLabel,
  listMetricDefinitions,
  type RunOutcome,
  type Scenario,
} from '../../scenario/index.ts';
import {
  addReport,
  DEFAULT_PLAN,
  emptyTally,
  evaluateCampaign,
  type RunReport,
  type Subject,
} from '../../search/index.ts';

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
  /** The verdict that `fuzz` gives for the same runs. */
  readonly verdict: RunOutcome;
  /** The seeds that have this verdict. */
  readonly seeds: readonly string[];
  /** The properties that kept those runs from passing. */
  readonly reasons: readonly string[];
  /** The findings about all runs together, such as a risk that none exposed. */
  readonly messages: readonly string[];
  /** The assumptions of the runs, and the properties that may fail. */
  readonly assumed?: string | undefined;
  /** The number of runs that failed or were inconclusive. */
  readonly notPassed: number;
  /** For each property that is declared or was violated, the number of runs with each verdict. */
  readonly properties: Readonly<Record<string, Record<string, number>>>;
  /** A metric that no run measured is missing. */
  readonly figures: readonly CellMetric[];
}

type Sample = Figure & { readonly seed: string };

const OUTCOMES = {
  passed: 'passed',
  violated: 'failed',
  nondeterministic: 'failed',
  error: 'inconclusive',
  inconclusive: 'inconclusive',
} as const;

/** Keeps no run, so the memory does not grow with the seeds. */
export function tallyCell(
  tested: Subject,
  scenario: Scenario,
  reports: Iterable<RunReport>,
  names: readonly string[],
): CellTally {
  const outcomes: { seed: string; outcome: RunOutcome; reasons: string[] }[] = [];
  const counts: Record<string, Record<string, number>> = {};
  const samples: Sample[] = [];
  const tally = emptyTally();
  for (const report of reports) {
    addReport(tally, tested.document.name, report);
    const { result } = report;
    const { seed, properties } = result;
    // An expected violation need not occur in every run.
    const counted = properties.filter(({ declared }) => declared !== 'violated');
    const outcome = getOutcome(counted);
    const reasons = counted.filter((one) => outcome !== 'passed' && getOutcome([one]) === outcome);
    outcomes.push({ seed, outcome, reasons: reasons.map(({ name }) => name) });
    for (const property of properties) {
      const [own, label] = [(counts[property.name] ??= {}), getVerdictLabel(property)];
      own[label] = (own[label] ?? 0) + 1;
    }
    for (const metric of result.figures)
      if (names.includes(metric.name)) samples.push({ ...metric, seed });
  }
  const evaluation = evaluateCampaign(
    {
      subjects: [tested],
      plan: DEFAULT_PLAN,
      tally,
      header: { seeds: `1..${tally.runs}`, shard: null },
      seedsAsked: tally.runs,
      ended: 'complete',
      stateError: null,
    },
    false,
  );
  const verdict = OUTCOMES[evaluation.verdict];
  const own = outcomes.filter(({ outcome }) => outcome === verdict || verdict === 'passed');
  const worst = own.length > 0 ? own : outcomes;
  const { subject, servers, workload, declared } = scenario;
  const definitions = listMetricDefinitions(subject, servers, workload?.keyNames);
  const reported = Object.entries(counts).filter(
    ([name, labels]) => name in declared || 'violated' in labels,
  );
  return {
    verdict,
    seeds: worst.map(({ seed }) => seed),
    reasons: verdict === 'passed' ? [] : [...new Set(own.flatMap(({ reasons }) => reasons))],
    messages: evaluation.campaignReasons,
    assumed: evaluation.scenarios[0]!.assumed,
    notPassed: tally.runs - evaluation.counts.passed,
    properties: Object.fromEntries(reported),
    figures: [...Map.groupBy(samples, ({ name }) => name)].map(([name, values]) =>
      summarize(values, definitions.find((one) => one.name === name)?.better),
    ),
  };
}

export function summarize(
  samples: readonly Sample[],
  better: 'high' | 'neither' | undefined,
): CellMetric {
  const sign = better === 'high' ? -1 : 1;
  const bestFirst = samples.toSorted((a, b) => sign * (a.value - b.value));
  const { name, unit, value: median } = bestFirst[(samples.length - 1) >> 1]!;
  const harm = ({ value }: Sample): number =>
    better === 'neither' ? Math.abs(value - median) : sign * value;
  const { value: worst, seed } = samples.reduce((a, b) => (harm(b) > harm(a) ? b : a));
  return { name, unit, value: median, worst, seed, runs: samples.length };
}
