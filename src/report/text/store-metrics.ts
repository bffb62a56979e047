import { countInvocations, type RunResult, type StoreMetricName } from '../../scenario/index.ts';
import { alignLeft, measureWidest } from '../../util/index.ts';
import { formatDuration, formatNumber, wrap } from './format.ts';

const WIDTH = 80;
/** Latency percentiles of fewer responses are not meaningful. */
const MIN_RESPONSES = 20;
/** A gap counts as an outage if it exceeds the median latency by this factor. */
const OUTAGE_FACTOR = 10;

const SIDES = ['larger', 'smaller'] as const;

type Values = Readonly<Partial<Record<StoreMetricName, number>>>;

/**
 * Formats the notable metrics of a data store, one per line. `latencies` adds the response times,
 * which are omitted for failures because they do not explain them.
 */
export function formatStoreMetrics(
  { figures, history, scenario }: RunResult,
  latencies: boolean,
): string[] {
  const counts = [...countInvocations(history, scenario.durationUs).values()];
  const invoked = counts.reduce((sum, count) => sum + count.invoked, 0);
  const values: Values = Object.fromEntries(figures.map(({ name, value }) => [name, value]));
  const rows = [
    ['stale reads', formatStaleReads(values)],
    ['requests served', formatAvailability(values, invoked)],
    ['  partition: larger side', formatSideAvailability(values, 'larger')],
    ['  partition: smaller side', formatSideAvailability(values, 'smaller')],
    ['read latency', latencies ? formatLatency(values, 'read') : ''],
    ['write latency', latencies ? formatLatency(values, 'write') : ''],
  ].filter(([, text]) => text !== '');
  const width = measureWidest(rows.map(([label]) => label!));
  return rows.flatMap(([label, text]) =>
    wrap(text!, WIDTH - width - 6, '').map(
      (part, at) => `    ${alignLeft(at === 0 ? label! : '', width)}  ${part}`,
    ),
  );
}

/** Returns, for example, `12 of 340, up to 410 ms old, 3 versions behind`. */
function formatStaleReads(values: Values): string {
  const { reads = 0, 'stale-reads': stale = 0 } = values;
  if (stale === 0) return '';
  const behind = values['versions-behind-max']!;
  const versions = behind === 1 ? '1 version' : `${formatNumber(behind)} versions`;
  // A read that starts at the instant of the acknowledgement is stale, but has no age.
  const ageUs = values['staleness-max']!;
  const age = ageUs === 0 ? '' : `, up to ${formatShortDuration(ageUs)} old`;
  return `${formatFraction(stale, reads)}${age}, ${versions} behind`;
}

/** Returns, for example, `412 of 430`. */
function formatAvailability(values: Values, invoked: number): string {
  const { requests = 0, answered = 0 } = values;
  const isDivided = SIDES.some((side) => values[`${side}-side-requests`] !== undefined);
  if (answered === requests && !isDivided) return '';
  const served = formatFraction(answered, requests);
  // The end of the run or a crash of the client cut these requests short.
  const unfinished = invoked - requests;
  return unfinished > 0 ? `${served}; not counted: ${formatNumber(unfinished)} unfinished` : served;
}

/** Formats the availability of one side of a partition. */
function formatSideAvailability(values: Values, side: (typeof SIDES)[number]): string {
  const requested = values[`${side}-side-requests`];
  if (requested === undefined) return '';
  const outageUs = values[`${side}-side-outage-max`]!;
  const outage = isOutage(outageUs, values)
    ? `; longest outage ${formatShortDuration(outageUs)}`
    : '';
  return `${formatFraction(values[`${side}-side-answered`]!, requested)}${outage}`;
}

function isOutage(outageUs: number, values: Values): boolean {
  const medians = [values['read-latency-median'] ?? 0, values['write-latency-median'] ?? 0];
  return outageUs > OUTAGE_FACTOR * Math.max(...medians);
}

/** Returns, for example, `median 25 ms, p99 469 ms`. */
function formatLatency(values: Values, kind: 'read' | 'write'): string {
  const median = values[`${kind}-latency-median`];
  if (median === undefined || (values.answered ?? 0) < MIN_RESPONSES) return '';
  const p99 = values[`${kind}-latency-p99`]!;
  return median === p99
    ? formatShortDuration(median)
    : `median ${formatShortDuration(median)}, p99 ${formatShortDuration(p99)}`;
}

const formatFraction = (some: number, all: number): string =>
  `${formatNumber(some)} of ${formatNumber(all)}`;

/** Formats a duration with about three significant digits. */
export function formatShortDuration(us: number): string {
  const unit = us >= 1_000_000 ? 10_000 : us >= 100_000 ? 1_000 : us >= 10_000 ? 100 : 10;
  const rounded = us < 1_000 ? us : Math.round(us / unit) * unit;
  return rounded >= 1_000_000 ? `${rounded / 1_000_000} s` : formatDuration(rounded);
}
