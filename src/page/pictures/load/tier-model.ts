import { isRecord } from '../../../util/index.ts';
import type { Fields } from '../../../report/html/state-delta.ts';
import type { TierData } from '../../../report/load/tiers-probe.ts';
import { formatNumber } from '../../../report/text/format.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { MIN_QUEUE_LENGTH } from './charts.ts';
import { t, translate } from '../../texts/translate.ts';
import { readPoints, type Traffic } from './traffic.ts';
import type { Cursor } from '../../model/cursor.ts';

export interface Gauge {
  readonly text: string;
  readonly isAlarming?: boolean;
}

interface TierState {
  /** The callees whose circuit breaker is not closed. */
  readonly blocked: readonly string[];
  readonly gauges: readonly Gauge[];
}

/** Reads the totals of a tier's servers. A tier has the same gauges at all times. */
export function readTier(
  { model, states }: OpenRun,
  traffic: Traffic,
  tier: TierData,
  { timeUs, row }: Cursor,
): TierState {
  const { role, nodes, config, callees } = tier;
  const { load, system } = model.data.head;
  const servers = nodes.map((node) => states.at(node, row).fields);
  const blocked = callees.filter((callee) => servers.some((fields) => isBlocked(fields[callee])));
  const waiting = countWaiting(servers);
  const hasQueue =
    role === 'queue' || load?.stations.some(({ node }) => nodes.includes(node)) === true;
  const [busy, limit] = [sum(servers, 'busy'), config.threads * nodes.length];
  const evicted = sum(servers, 'evictions');
  const gauges = [
    Object.values(config.asks).some(({ breaker }) => breaker !== 'none') &&
      (blocked.length > 0
        ? { text: t('breaker open'), isAlarming: true }
        : { text: t('breaker closed') }),
    role === 'service' &&
      limit > 0 && {
        text: t('threads {busy}/{limit}', { busy, limit }),
        isAlarming: busy >= limit,
      },
    hasQueue && {
      text: t('{count} in queue', { count: waiting }),
      isAlarming: waiting >= MIN_QUEUE_LENGTH,
    },
    config.cache !== null && describeHits(tier, traffic.getHitPercent(timeUs, nodes)),
    config.levels !== null && {
      text: t('level: {level}', { level: translate(findLevel(servers)) }),
    },
    (config.levels !== null || config.optional !== null) &&
      describeShedding(tier, servers, traffic, timeUs),
    role === 'cache' && { text: t('entries: {count}', { count: sum(servers, 'entries') }) },
    role === 'cache' &&
      config.entries > 0 && {
        text: t('{count} evicted', { count: evicted }),
        isAlarming: evicted > 0,
      },
    config.table !== null && {
      text: t('{count} pages per query', {
        count: formatNumber(readPoints(system!.samples['pages-per-query'], timeUs)),
      }),
    },
  ];
  return { blocked, gauges: gauges.filter((gauge) => gauge !== false) };
}

export function countWaiting(servers: readonly Fields[]): number {
  return sum(servers, 'queue') + sum(servers, 'waiting');
}

function sum(servers: readonly Fields[], name: string): number {
  return servers.reduce(
    (total, { [name]: value }) => total + (typeof value === 'number' ? value : 0),
    0,
  );
}

function isBlocked(call: unknown): boolean {
  return isRecord(call) && (call['breaker'] === 'open' || call['breaker'] === 'half-open');
}

function describeHits({ name, config }: TierData, percent: number | null): Gauge {
  const rate = percent === null ? '–' : `${percent}%`;
  const text =
    config.cache?.at === name
      ? t('own cache: {rate} hits', { rate })
      : t('cache hits {rate}', { rate });
  return { text, isAlarming: percent !== null && percent < 50 };
}

function findLevel(servers: readonly Fields[]): string {
  const levels = servers.map(({ level }) => level).filter((level) => typeof level === 'string');
  return levels.find((level) => level !== 'normal') ?? 'normal';
}

function describeShedding(
  tier: TierData,
  servers: readonly Fields[],
  traffic: Traffic,
  timeUs: number,
): Gauge {
  // A busy service also sheds its optional keys at the normal level.
  const isBusy =
    tier.config.levels === null &&
    traffic.listEnded(timeUs).some(({ error }) => error === 'optional');
  const level = isBusy ? 'notice' : findLevel(servers);
  return { text: describeService(tier, level), isAlarming: level !== 'normal' };
}

/** Says which features a tier serves at a degradation level. */
export function describeService(
  { config: { levels, optional } }: TierData,
  level: unknown,
): string {
  if (level === 'error' || level === 'critical') {
    const keys = levels?.essential?.join(', ');
    return keys === undefined ? t('sheds all requests') : t('serves only {keys}', { keys });
  }
  return level === 'normal' || optional === null
    ? t('serves all features')
    : t('sheds {keys}', { keys: optional.join(', ') });
}
