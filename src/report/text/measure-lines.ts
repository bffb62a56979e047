import type { StoreFigureName } from '../../scenario/metrics/store-figure-table.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import { alignLeft, measureWidest } from '../../util/text/table.ts';
import { formatDuration, grouped, wrap } from './format.ts';

const WIDTH = 80;
/** Latency percentiles of fewer responses are not meaningful. */
const FEWEST_ANSWERS = 20;
/** A gap counts as an outage if it exceeds the median latency by this factor. */
const MANY_TIMES = 10;

const SIDES = ['larger', 'smaller'] as const;

type Values = Readonly<Partial<Record<StoreFigureName, number>>>;

/**
 * Formats the notable metrics of a data store, one per line. `latencies` adds the response times,
 * which are omitted for failures because they do not explain them.
 */
export function measureLines({ figures }: RunResult, latencies: boolean): string[] {
  const values: Values = Object.fromEntries(figures.map(({ name, value }) => [name, value]));
  const rows = [
    ['stale reads', staleText(values)],
    ['requests served', answeredText(values)],
    ['  partition: larger side', sideText(values, 'larger')],
    ['  partition: smaller side', sideText(values, 'smaller')],
    ['read latency', latencies ? latencyText(values, 'read') : ''],
    ['write latency', latencies ? latencyText(values, 'write') : ''],
  ].filter(([, text]) => text !== '');
  const width = measureWidest(rows.map(([label]) => label!));
  return rows.flatMap(([label, text]) =>
    wrap(text!, WIDTH - width - 6, '').map(
      (part, at) => `    ${alignLeft(at === 0 ? label! : '', width)}  ${part}`,
    ),
  );
}

/** Returns, for example, `12 of 340, up to 410 ms old, 3 versions behind`. */
function staleText(values: Values): string {
  const { reads = 0, 'stale-reads': stale = 0 } = values;
  if (stale === 0) return '';
  const behind = values['versions-behind-max']!;
  const versions = behind === 1 ? '1 version' : `${grouped(behind)} versions`;
  return `${ofAll(stale, reads)}, up to ${shortTime(values['staleness-max']!)} old, ${versions} behind`;
}

/** Returns, for example, `412 of 430; longest outage 1.2 s`. */
function answeredText(values: Values): string {
  const { requests = 0, answered = 0, 'outage-max': outageUs = 0 } = values;
  const isDivided = SIDES.some((side) => values[`${side}-side-requests`] !== undefined);
  if (answered === requests && !isLong(outageUs, values) && !isDivided) return '';
  return servedText(answered, requests, outageUs, values);
}

/** Formats the availability of one side of a partition. */
function sideText(values: Values, side: (typeof SIDES)[number]): string {
  const asked = values[`${side}-side-requests`];
  if (asked === undefined) return '';
  const outageUs = values[`${side}-side-outage-max`]!;
  return servedText(values[`${side}-side-answered`]!, asked, outageUs, values);
}

function servedText(answered: number, asked: number, outageUs: number, values: Values): string {
  const outage = isLong(outageUs, values) ? `; longest outage ${shortTime(outageUs)}` : '';
  return `${ofAll(answered, asked)}${outage}`;
}

function isLong(outageUs: number, values: Values): boolean {
  const medians = [values['read-latency-median'] ?? 0, values['write-latency-median'] ?? 0];
  return outageUs > MANY_TIMES * Math.max(...medians);
}

/** Returns, for example, `median 25 ms, p99 469 ms`. */
function latencyText(values: Values, kind: 'read' | 'write'): string {
  const median = values[`${kind}-latency-median`];
  if (median === undefined || (values.answered ?? 0) < FEWEST_ANSWERS) return '';
  const most = values[`${kind}-latency-p99`]!;
  return median === most
    ? shortTime(median)
    : `median ${shortTime(median)}, p99 ${shortTime(most)}`;
}

const ofAll = (some: number, all: number): string => `${grouped(some)} of ${grouped(all)}`;

/** Formats a duration with about three significant digits. */
export function shortTime(us: number): string {
  const unit = us >= 1_000_000 ? 10_000 : us >= 100_000 ? 1_000 : us >= 10_000 ? 100 : 10;
  const rounded = us < 1_000 ? us : Math.round(us / unit) * unit;
  return rounded >= 1_000_000 ? `${rounded / 1_000_000} s` : formatDuration(rounded);
}
