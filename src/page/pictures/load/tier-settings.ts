import type { TierConfig } from '../../../protocols/tiers/config.ts';
import { formatNumber } from '../../../report/text/format.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { formatLatency } from './load-format.ts';
import { t } from '../../texts/translate.ts';
import type { PictureInput } from '../live-picture.ts';

/** Lists the settings that a diagram cannot show. In a comparison, it lists those that differ. */
export function listSettings({ run, runs }: PictureInput): string[] {
  const all = runs.map(describeRun);
  return describeRun(run).filter(
    (text) => runs.length === 1 || !all.every((texts) => texts.includes(text)),
  );
}

function describeRun({ model }: OpenRun): string[] {
  const texts = (model.data.head.system?.tiers ?? []).flatMap(({ config }) => [
    ...describeProtection(config),
    ...describeCache(config),
    ...describeStorage(config),
  ]);
  return [...new Set(texts.filter((text) => text !== false))];
}

function describeProtection({
  asks,
  limit,
  adaptiveLimit,
  optional,
  levels,
}: TierConfig): (string | false)[] {
  return [
    Object.values(asks).some(({ breaker }) => breaker !== 'none') && t('circuit breaker'),
    limit !== null &&
      t('rate limit: {count} per {time}', {
        count: limit.requests,
        time: formatLatency(limit.windowUs),
      }),
    adaptiveLimit !== null && t('adaptive concurrency limit'),
    optional !== null && t('optional: {keys}', { keys: optional.join(', ') }),
    levels !== null &&
      levels.essential !== null &&
      t('essential: {keys}', { keys: levels.essential.join(', ') }),
    levels !== null && levels.manual !== null && t('manual degradation'),
  ];
}

function describeCache({ cache }: TierConfig): (string | false)[] {
  if (cache === null) return [];
  const time = formatLatency(cache.ttlUs);
  return [
    cache.ttlUs > 0 &&
      (cache.jitter > 0
        ? t('random TTL of {least} to {time}', {
            least: formatLatency(cache.ttlUs * (1 - cache.jitter)),
            time,
          })
        : t('cache with a TTL of {time}', { time })),
    cache.warmUp > 0 && t('preloads {count} keys', { count: cache.warmUp }),
    cache.absentUs > 0 && t('caches null for missing keys'),
    cache.filter !== null && t('Bloom filter'),
    cache.onWrite === 'write-behind' && t('writes go to the cache first'),
  ];
}

function describeStorage({
  entries,
  sweepEveryUs,
  exists,
  table,
  replicas,
}: TierConfig): (string | false)[] {
  return [
    entries > 0 && t('the cache holds only {count} entries', { count: entries }),
    sweepEveryUs > 0 && t('expiry sweep every {time}', { time: formatLatency(sweepEveryUs) }),
    exists < 100 && t('{percent}% of the keys do not exist', { percent: 100 - exists }),
    replicas !== null && t('read replicas: {count}', { count: replicas.length }),
    table !== null &&
      t('{count} rows per table', { count: formatNumber(Math.ceil(table.rows / table.split)) }),
    table !== null && (table.lookup === 'scan' ? t('full scan') : t('index lookup')),
  ];
}
