import { SERIES } from '../../../protocols/index.ts';
import { compareText } from '../../../util/index.ts';
import type { OperationData } from '../../../report/html/report-data.ts';
import type { LoadData } from '../../../report/load/load-data.ts';
import type { OpenRun } from '../../app/open-run.ts';
import type { RunModel } from '../../model/run-model.ts';
import { MIN_QUEUE_LENGTH } from './charts.ts';
import { findMax, formatLatency, formatRounded } from './load-format.ts';
import { t } from '../../texts/translate.ts';
import {
  findMedianLatencyUs,
  getLatencyUs,
  listResultEvents,
  listWithResult,
} from '../history/operations.ts';
import type { PictureEvent, PictureInput } from '../live-picture.ts';
import { listCacheEvents } from './cache-events.ts';
import { listBinEnds } from './chart-catalogue.ts';
import { comparesKeys } from './choose-charts.ts';
import { listMarkEvents } from './mark-events.ts';
import { countWaiting } from './tier-model.ts';
import { getSuccessPercent, readPoints, type Traffic } from './traffic.ts';

/** From this ratio on, the servers get visibly more requests than the clients send. */
const MIN_AMPLIFICATION = 1.1;

/** Lists the turning points of a run, and describes its state early, halfway and at the end. */
export function listLoadEvents(
  { run, runs, topics }: PictureInput,
  traffic: Traffic,
  load: LoadData,
): PictureEvent[] {
  const { model } = traffic;
  const { operations, system } = model.data.head;
  const endsUs = listBinEnds(load.bins);
  // Single requests before the workload only prepare the data.
  const firstBin = load.requests.offered.findIndex((count) => count > 1);
  const [startUs, endUs] = [
    endsUs[firstBin - 1] ?? load.bins.fromUs,
    Math.min(endsUs.at(-1)!, model.endUs),
  ];
  const describeAt = (
    kind: PictureEvent['kind'],
    timeUs: number,
    describe: (traffic: Traffic, timeUs: number) => string | null,
  ): PictureEvent[] => {
    const text = describe(traffic, Math.round(timeUs));
    return text === null ? [] : [{ kind, timeUs: Math.round(timeUs), text }];
  };
  return [
    ...describeAt('client-load', Math.min(endUs, startUs + traffic.windowUs), describeClients),
    ...describeAt('server-load', (startUs + endUs) / 2, describeBackend),
    ...describeAt('work', (startUs + 3 * endUs) / 4, (_, timeUs) =>
      describeWork(model, topics, timeUs),
    ).map((event) => ({ ...event, isEssential: true })),
    ...listCacheEvents(run, startUs),
    ...findOverload(run, traffic, load, startUs),
    ...listBacklogEvents(run),
    ...listFirstFailures(operations, endsUs),
    ...listResultEvents(model, listWithResult(operations, 'stale').slice(0, 1)),
    ...(system === undefined ? [] : listMarkEvents(model)),
    {
      kind: 'load-totals' as const,
      timeUs: endUs,
      text: describeTotals(operations, comparesKeys(runs) ? load.keys : [], endUs),
      isEssential: true,
    },
  ].sort((a, b) => a.timeUs - b.timeUs);
}

function describeClients(traffic: Traffic, timeUs: number): string | null {
  const ended = traffic.listEnded(timeUs);
  const medianUs = findMedianLatencyUs(ended.filter(({ status }) => status === 'ok'));
  if (medianUs === null) return null;
  return t(
    'The clients send {rate} requests per second; {percent}% succeed, typically in {time}.',
    {
      rate: formatRounded(traffic.getOfferedRate(timeUs)),
      percent: getSuccessPercent(ended),
      time: formatLatency(medianUs),
    },
  );
}

function describeBackend(traffic: Traffic, timeUs: number): string | null {
  const { system, load } = traffic.model.data.head;
  if (system === undefined) return describeClients(traffic, timeUs);
  const percent = traffic.getHitPercent(timeUs);
  const databases = system.tiers
    .filter(({ role }) => role === 'database')
    .flatMap(({ nodes }) => nodes);
  if (percent !== null)
    return t(
      'The cache answers {percent}% of the lookups, and {rate} requests per second reach a database.',
      { percent, rate: formatRounded(traffic.getRate(databases, timeUs)) },
    );
  const [busiest, ...others] = load!.stations
    .map(({ node, capacityPerSecond }) => ({
      node,
      capacity: capacityPerSecond,
      rate: traffic.getRate([node], timeUs),
    }))
    .sort((a, b) => b.rate / b.capacity - a.rate / a.capacity);
  if (busiest === undefined) return describeClients(traffic, timeUs);
  const values = {
    node: traffic.model.names[busiest.node]!,
    rate: formatRounded(busiest.rate),
    capacity: formatRounded(busiest.capacity),
    count: others.length + 1,
  };
  const offered = traffic.getOfferedRate(timeUs);
  const total = others.reduce((sum, { rate }) => sum + rate, busiest.rate);
  if (total > offered * MIN_AMPLIFICATION)
    return t(
      '{node}, the busiest server, gets {rate} requests per second and can serve {capacity}. The clients send {offered}, but each call, retry and replicated write between servers counts.',
      { ...values, offered: formatRounded(offered) },
    );
  return others.length === 0
    ? t(
        '{node} gets {rate} requests per second, and its configured capacity is {capacity}.',
        values,
      )
    : t(
        '{count} servers share the work: the busiest, {node}, gets {rate} requests per second and can serve {capacity}.',
        values,
      );
}

/** Describes the work behind the responses, if the run measures it. */
function describeWork(
  { data }: RunModel,
  topics: readonly string[],
  timeUs: number,
): string | null {
  const read = (metric: string): number => readPoints(data.head.system?.samples[metric], timeUs);
  if (topics.some((topic) => topic.startsWith('expired-'))) {
    const values = {
      kept: read('expired-in-memory'),
      found: read('expired-on-lookup'),
      scanned: read('sweep-scanned'),
    };
    return values.scanned > 0
      ? t('Sweeps have examined {scanned} entries, and {kept} expired ones are in memory.', values)
      : t(
          'Lookups have found {found} expired entries; {kept} others stay in memory until they are requested.',
          values,
        );
  }
  if (read('pages-per-query') > 0)
    return t('Each query reads {count} pages of its table.', { count: read('pages-per-query') });
  if (read('computations') > 0)
    return t('So far, {count} results were computed, with {reads} database reads.', {
      count: read('computations'),
      reads: read('data-reads'),
    });
  if (data.head.system?.tiers.some(({ config }) => config.exists < 100) !== true) return null;
  return t(
    'A request for a missing key costs {count} lookups on average, in the cache and the database together.',
    { count: read('lookups-per-absent-key') },
  );
}

/** Returns the first moment of a period at which the queue that the diagram shows is longest. */
function findPeak(
  { model, states }: OpenRun,
  node: number,
  fromUs: number,
  toUs: number,
): { timeUs: number; row: number; count: number } {
  let peak = { timeUs: toUs, row: model.count, count: 0 };
  for (let row = model.firstAt(fromUs); row < model.firstAt(toUs + 1); row += 1) {
    if (model.data.rows.node[row] !== node) continue;
    const count = countWaiting([states.at(node, model.lastRowOfEvent[row]!).fields]);
    if (count > peak.count) peak = { timeUs: model.timeUs(row), row, count };
  }
  return peak;
}

function findOverload(
  run: OpenRun,
  traffic: Traffic,
  { stations, bins }: LoadData,
  startUs: number,
): PictureEvent[] {
  const endsUs = listBinEnds(bins);
  const events = stations.flatMap(({ node, capacityPerSecond, waiting }) => {
    const peak = endsUs
      .entries()
      .filter(([bin, endUs]) => endUs > startUs && waiting[bin]! >= MIN_QUEUE_LENGTH)
      .map(([, endUs]) => findPeak(run, node, endUs - bins.stepUs, endUs))
      .find(
        ({ timeUs, count }) => count > 0 && traffic.getRate([node], timeUs) > capacityPerSecond,
      );
    if (peak === undefined) return [];
    const values = {
      node: run.model.names[node]!,
      capacity: formatRounded(capacityPerSecond),
      count: peak.count,
    };
    // The diagram adds up the queues of a tier.
    const isAlone =
      run.model.data.head.system?.tiers.every(
        ({ nodes }) => nodes.length === 1 || !nodes.includes(node),
      ) ?? true;
    const text = isAlone
      ? t(
          '{node} gets more than the {capacity} requests per second that it can serve, so its queue grows to {count}.',
          values,
        )
      : t(
          '{node} gets more than the {capacity} requests per second that it can serve, so its queue grows.',
          values,
        );
    return {
      kind: 'overload' as const,
      timeUs: peak.timeUs,
      row: peak.row,
      text,
      isEssential: true,
    };
  });
  return events.sort((a, b) => a.timeUs - b.timeUs).slice(0, 1);
}

function listBacklogEvents(run: OpenRun): PictureEvent[] {
  const { data, names, endUs } = run.model;
  const { node = 0, points = [] } =
    data.head.series?.find(({ name }) => name === SERIES.queued)?.nodes[0] ?? {};
  if (findMax(points.map(([, length]) => length)) < MIN_QUEUE_LENGTH) return [];
  const { timeUs: peakUs, row, count } = findPeak(run, node, 0, endUs);
  const drained = points.find(([timeUs, length]) => timeUs > peakUs && length === 0);
  const values = { node: names[node]!, count };
  return [
    {
      kind: 'backlog-peak',
      timeUs: peakUs,
      row,
      text: t(
        'The backlog peaks: {node} holds {count} acknowledged writes for the database.',
        values,
      ),
      isEssential: true,
    },
    ...(drained === undefined
      ? []
      : [
          {
            kind: 'backlog-drained' as const,
            timeUs: drained[0],
            text: t('The backlog in {node} is gone.', values),
          },
        ]),
  ];
}

/** Each event comes at the end of its bin, where the charts show it. */
function listFirstFailures(
  operations: readonly OperationData[],
  endsUs: readonly number[],
): PictureEvent[] {
  return [
    ...Map.groupBy(listWithResult(operations, 'failed', 'unknown'), ({ error }) => error).values(),
  ].flatMap(([first]) => {
    const text = describeFailure(first!);
    const timeUs = endsUs.find((endUs) => endUs > first!.completeUs!);
    return text === null || timeUs === undefined ? [] : { kind: 'first-failure', timeUs, text };
  });
}

function describeFailure(operation: OperationData): string | null {
  const values = { key: String(operation.key), time: formatLatency(getLatencyUs(operation)) };
  switch (operation.error ?? '') {
    case 'timeout':
      return t('The first request times out, after waiting {time} for {key}.', values);
    case 'server':
      return t('A server cannot take any more requests, and starts to reject them.');
    case 'limit':
      return t(
        'The limit rejects the first excess request in {time}, before it causes any work.',
        values,
      );
    case 'optional':
      return t(
        'The service sheds its first request for {key}, and keeps serving the core features.',
        values,
      );
    case 'breaker':
      return t(
        'The open breaker rejects a request for {key} in {time}, so no thread waits for it.',
        values,
      );
    default:
      return null;
  }
}

function describeTotals(
  operations: readonly OperationData[],
  keys: LoadData['keys'],
  timeUs: number,
): string {
  const ended = operations.filter(({ completeUs }) => (completeUs ?? Infinity) <= timeUs);
  if (keys.length === 0)
    return t('Of {count} completed requests, {percent}% have succeeded.', {
      count: ended.length,
      percent: getSuccessPercent(ended),
    });
  const rates = keys.map(
    ({ key }) => `${key} ${getSuccessPercent(ended.filter((operation) => operation.key === key))}%`,
  );
  return t('The success rate of each feature: {rates}.', {
    rates: rates.sort(compareText).join(', '),
  });
}
