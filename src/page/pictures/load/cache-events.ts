import type { TierData } from '../../../report/load/tiers-probe.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { findMax, formatLatency } from './load-format.ts';
import { t } from '../../texts/translate.ts';
import { findRowAt } from '../../model/moment.ts';
import type { PictureEvent } from '../live-picture.ts';
import { listBinEnds } from './chart-catalogue.ts';
import { readPoints } from './traffic.ts';

/** Fewer expired entries in one bin are routine. */
const MIN_EXPIRY_WAVE = 30;

/** Says why a cache has or lacks its entries. The workload starts at `startUs`. */
export function listCacheEvents(run: OpenRun, startUs: number): PictureEvent[] {
  const { system, load } = run.model.data.head;
  const cache = system?.tiers.find(({ role }) => role === 'cache');
  if (cache === undefined) return [];
  const endsUs = listBinEnds(load!.bins);
  const users = system!.tiers.filter(({ callees }) => callees.includes(cache.name));
  const values = {
    cache: cache.name,
    users: users.map(({ name }) => name).join(', '),
    count: readTotal(run, cache, 'entries', startUs),
  };
  const text =
    values.count > 0
      ? t('Before the traffic starts, {count} entries have been loaded into {cache}.', values)
      : t('The requests of {users} go to {cache} first, which starts empty.', values);
  return [
    { kind: 'cache-start', timeUs: startUs, text },
    ...findExpiryWave(run, endsUs),
    ...findEviction(run, cache, users, endsUs),
  ];
}

function readTotal(
  { model, states }: OpenRun,
  { nodes }: TierData,
  field: string,
  timeUs: number,
): number {
  const row = findRowAt(model, timeUs);
  return nodes.reduce((sum, node) => sum + Number(states.at(node, row).fields[field] ?? 0), 0);
}

function findExpiryWave({ model }: OpenRun, endsUs: readonly number[]): PictureEvent[] {
  const { system, load } = model.data.head;
  const totals = endsUs.map((endUs) => readPoints(system!.samples['expired-on-lookup'], endUs));
  const counts = totals.map((total, bin) => total - (totals[bin - 1] ?? 0));
  const bin = counts.findIndex(
    (count, at) => count >= Math.max(MIN_EXPIRY_WAVE, 2 * findMax(counts.slice(0, at))),
  );
  if (bin < 0) return [];
  const text = t(
    'Many entries reach their TTL together: within about {time}, {count} lookups find an expired one.',
    { time: formatLatency(load!.bins.stepUs), count: counts[bin]! },
  );
  return [{ kind: 'expiry-wave', timeUs: endsUs[bin]!, text, isEssential: true }];
}

function findEviction(
  run: OpenRun,
  cache: TierData,
  users: readonly TierData[],
  endsUs: readonly number[],
): PictureEvent[] {
  if (cache.config.entries === 0) return [];
  const timeUs = endsUs.find((endUs) => readTotal(run, cache, 'evictions', endUs) > 0);
  if (timeUs === undefined) return [];
  const text = users.some(({ config }) => config.cache?.onWrite === 'write-behind')
    ? t('{cache} is full and evicts entries, although it holds the only copy of recent writes.', {
        cache: cache.name,
      })
    : t('{cache} is full and evicts entries.', { cache: cache.name });
  return [{ kind: 'eviction', timeUs, text, isEssential: true }];
}
