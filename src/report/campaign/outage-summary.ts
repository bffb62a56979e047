import { getPercentile, type CampaignResult, type FaultOutages } from '../../search/index.ts';
import { compareText } from '../../util/index.ts';
import { describeAction } from '../text/describe-fault.ts';
import { formatCount, visible } from '../text/format.ts';
import { formatShortDuration } from '../text/store-metrics.ts';

const MAX_LINES = 6;

interface OutageSummary extends Pick<
  FaultOutages,
  'scenario' | 'runs' | 'openRuns' | 'overlappedRuns'
> {
  readonly fault: string;
  readonly description: string;
  readonly clients: readonly {
    readonly operations: string;
    readonly runs: number;
    readonly medianUs: number;
    readonly worstUs: number;
    /** The seed of the worst run. */
    readonly seed: string;
    /** The longest wait in the runs without an outage. */
    readonly longestWaitUs: number | undefined;
  }[];
}

/** Summarizes the outages of each scheduled fault that some client could have noticed. */
export function summarizeOutages({ tally }: CampaignResult): OutageSummary[] {
  return Object.values(tally.outages ?? {})
    .sort((a, b) => compareText(a.scenario, b.scenario) || a.index - b.index)
    .map(({ scenario, id, action, durations, waits, runs, openRuns, overlappedRuns }) => ({
      scenario,
      fault: id,
      description: describeAction(action),
      clients: Object.entries(durations)
        .sort(([a], [b]) => compareText(a, b))
        .map(([operations, metric]) => ({
          operations,
          runs: metric.runs,
          medianUs: getPercentile(metric, 50, false),
          worstUs: metric.highest.value,
          seed: metric.highest.seed,
          longestWaitUs: waits?.[operations]?.highest.value,
        })),
      runs,
      openRuns,
      overlappedRuns,
    }))
    .filter(({ clients }) => clients.length > 0);
}

/** Formats one line for each scheduled fault, or for those with the longest outages. */
export function formatOutages(result: CampaignResult): string[] {
  const all = summarizeOutages(result);
  if (all.length === 0) return [];
  const getWorstUs = ({ clients }: OutageSummary): number =>
    Math.max(...clients.map(({ worstUs }) => worstUs));
  const worst = all.toSorted((a, b) => getWorstUs(b) - getWorstUs(a)).slice(0, MAX_LINES);
  const lines = all
    .filter((one) => worst.includes(one))
    .map((one) => {
      const scenario = result.subjects.length === 1 ? '' : `${one.scenario} `;
      return visible(`    ${scenario}${one.fault} (${one.description})  ${describeOutages(one)}`);
    });
  const omitted = all.length - worst.length;
  if (omitted > 0) lines.push(`    ${formatCount(omitted, 'more fault')} (--json lists all)`);
  return ['  Time unavailable (median / worst)', ...lines];
}

function describeOutages({
  clients,
  runs: allRuns,
  openRuns,
  overlappedRuns,
}: OutageSummary): string {
  const parts = clients.map(({ operations, runs, medianUs, worstUs, seed, longestWaitUs }) => {
    const untried =
      runs === allRuns ? '' : `, not measured in ${formatCount(allRuns - runs, 'run')}`;
    const wait = longestWaitUs === undefined ? null : formatShortDuration(longestWaitUs);
    if (worstUs === 0)
      return `${operations} ${wait === null ? 'had no outage' : `waited up to ${wait}`}${untried}`;
    const median = medianUs === 0 ? '0 s' : formatShortDuration(medianUs);
    const others = medianUs === 0 && wait !== null ? `, and otherwise waited up to ${wait}` : '';
    return `${operations} ${median} / ${formatShortDuration(worstUs)} (seed ${seed})${others}${untried}`;
  });
  if (openRuns > 0) parts.push(`a lower bound in ${formatCount(openRuns, 'run')}`);
  if (overlappedRuns > 0)
    parts.push(`overlaps a fault or start-up in ${formatCount(overlappedRuns, 'run')}`);
  return parts.join('; ');
}
