import { Kind } from '../../sim/index.ts';
import type { RequestOutcome, RequestSide } from '../../scenario/index.ts';
import type { FigureSeries } from '../../protocols/index.ts';
import type { OperationData } from '../../report/html/report-data.ts';
import { binSeries } from '../../report/text/series-peaks.ts';
import type { RunModel } from './run-model.ts';

/** Time series of a run, with one value per time bin. Null means that the bin has no data. */
export interface Metrics {
  /** The midpoint of each bin, in seconds. */
  readonly times: readonly number[];
  readonly binUs: number;
  /** Operations completed per second, by outcome. */
  readonly ok: readonly number[];
  readonly fail: readonly number[];
  readonly unknown: readonly number[];
  /** Latency percentiles of the operations that completed in the bin, in milliseconds. */
  readonly p50: readonly (number | null)[];
  readonly p95: readonly (number | null)[];
  readonly p99: readonly (number | null)[];
  readonly max: readonly (number | null)[];
  /** The staleness of the stalest read that completed in the bin, in milliseconds. */
  readonly staleness: readonly (number | null)[];
  /** Requests per second to each side of a partition. Null if that side received none. */
  readonly larger: SideRequests | null;
  readonly smaller: SideRequests | null;
  /** Per-node time series that the protocol recorded. */
  readonly series: readonly MeasuredSeries[];
  /** Number of messages in flight at the end of the bin. */
  readonly inFlight: readonly number[];
  /** Number of nodes in each leading role, such as leader or lock holder. */
  readonly leadingRoles: readonly { readonly role: string; readonly values: readonly number[] }[];
}

type SideRequests = Readonly<Record<RequestOutcome, number[]>>;

interface MeasuredSeries {
  /** The name, including the unit. */
  readonly name: string;
  readonly nodes: readonly { readonly name: string; readonly values: readonly (number | null)[] }[];
}

/** Divides the run into time bins of equal length. */
class Bins {
  readonly count: number;
  readonly us: number;

  /** Uses fewer bins for fewer operations, so that the charts are not mostly empty. */
  constructor(endUs: number, operations: number) {
    this.count = Math.min(120, Math.max(30, Math.ceil(operations / 2)));
    this.us = Math.max(1, endUs / this.count);
  }

  of(us: number): number {
    return Math.min(this.count - 1, Math.max(0, Math.floor(us / this.us)));
  }

  each<T>(value: (bin: number) => T): T[] {
    return Array.from({ length: this.count }, (_, bin) => value(bin));
  }

  zeros(): number[] {
    return this.each(() => 0);
  }

  /** The rate per second that one event in a bin represents. */
  get rate(): number {
    return 1_000_000 / this.us;
  }
}

export function computeMetrics(model: RunModel): Metrics {
  const { operations } = model.data.head;
  const bins = new Bins(model.endUs, operations.length);
  const counts = { ok: bins.zeros(), fail: bins.zeros(), info: bins.zeros() };
  const latencies: number[][] = bins.each(() => []);
  for (const { status, invokeUs, completeUs } of operations) {
    if (invokeUs === null) continue;
    const endUs = completeUs ?? invokeUs;
    counts[status][bins.of(endUs)]! += bins.rate;
    if (completeUs !== null && status !== 'info')
      latencies[bins.of(endUs)]!.push((completeUs - invokeUs) / 1_000);
  }
  for (const list of latencies) list.sort((a, b) => a - b);
  const quantile = (part: number): (number | null)[] =>
    latencies.map((list) =>
      list.length === 0 ? null : list[Math.min(list.length - 1, Math.floor(list.length * part))]!,
    );
  return {
    times: bins.each((bin) => ((bin + 0.5) * bins.us) / 1_000_000),
    binUs: bins.us,
    ok: counts.ok,
    fail: counts.fail,
    unknown: counts.info,
    p50: quantile(0.5),
    p95: quantile(0.95),
    p99: quantile(0.99),
    max: quantile(1),
    staleness: binStaleness(operations, bins),
    larger: binSideRequests(operations, 'larger', bins),
    smaller: binSideRequests(operations, 'smaller', bins),
    series: (model.data.head.series ?? []).map((one) => binByNode(one, bins, model.names)),
    ...computeGauges(model, bins),
  };
}

function binStaleness(operations: readonly OperationData[], bins: Bins): (number | null)[] {
  const oldest = bins.each((): number | null => null);
  for (const { staleUs, completeUs } of operations) {
    if (staleUs === undefined) continue;
    const bin = bins.of(completeUs ?? 0);
    oldest[bin] = Math.max(oldest[bin] ?? 0, staleUs / 1_000);
  }
  return oldest;
}

/**
 * Bins the requests to one side of a partition by their start time, grouped by their outcome at the
 * end of the partition. Returns null if that side received none.
 */
function binSideRequests(
  operations: readonly OperationData[],
  side: RequestSide,
  bins: Bins,
): SideRequests | null {
  const counts: SideRequests = {
    answered: bins.zeros(),
    refused: bins.zeros(),
    unanswered: bins.zeros(),
  };
  const requests = operations.filter(({ divided }) => divided?.side === side);
  for (const { divided, invokeUs } of requests)
    counts[divided!.ending][bins.of(invokeUs!)]! += bins.rate;
  return requests.length === 0 ? null : counts;
}

/** Returns the value per bin for each node. Bins before a node's first sample are null. */
function binByNode(
  { name, unit, nodes, isRate = false }: FigureSeries,
  bins: Bins,
  names: readonly string[],
): MeasuredSeries {
  const scale = unit === 'us' ? 1_000 : 1;
  return {
    name: unit === 'us' ? `${name}, ms` : unit === 'percent' ? `${name}, %` : name,
    nodes: nodes.map(({ node, points }) => {
      const firstBin = points.length === 0 ? bins.count : bins.of(points[0]![0]);
      const values = binSeries(
        { nodes: [{ node, points }], isRate },
        { fromUs: 0, stepUs: bins.us, count: bins.count },
      ).map((value, bin) => (bin < firstBin ? null : value / scale));
      return { name: names[node] ?? String(node), values };
    }),
  };
}

function computeGauges(
  model: RunModel,
  bins: Bins,
): { inFlight: number[]; leadingRoles: Metrics['leadingRoles'] } {
  const { rows, states, head } = model.data;
  const inFlight = bins.zeros();
  let flying = 0;
  for (let row = 0, filled = -1; row <= model.count; row += 1) {
    const bin = row < model.count ? bins.of(rows.timeUs[row]!) : bins.count;
    while (filled < bin - 1) inFlight[(filled += 1)] = flying;
    const kind = rows.kind[row];
    if (kind === Kind.SEND || kind === Kind.DUPLICATE) flying += 1;
    else if (kind === Kind.DELIVER || kind === Kind.DROP) flying -= 1;
  }
  const roles = head.looks.filter(({ tone }) => tone === 'lead').map(({ role }) => role);
  const leadingRoles = [...new Set(roles)].map((role) => ({ role, values: bins.zeros() }));
  const roleOf = model.names.map(() => '');
  for (let change = 0, filled = -1; change <= states.row.length; change += 1) {
    const bin =
      change < states.row.length ? bins.of(rows.timeUs[states.row[change]!]!) : bins.count;
    while (filled < bin - 1) {
      filled += 1;
      for (const { role, values } of leadingRoles)
        values[filled] = roleOf.filter((nodeRole) => nodeRole === role).length;
    }
    if (change >= states.row.length) break;
    const { tone, role } = head.looks[states.look[change]!]!;
    roleOf[states.node[change]!] = tone === 'lead' ? role : '';
  }
  return { inFlight, leadingRoles };
}
