import type { StoreConfig } from '../config.ts';

/**
 * Returns the reason why this configuration may lose acknowledged writes or expose unsafe ones in a
 * failover, or null if it cannot. The text follows "not checked:" in reports.
 */
export function findFailoverRisk(config: StoreConfig, servers: number): string | null {
  return findDataLossRisk(config, servers) ?? findDirtyReadRisk(config);
}

/** Returns the reason why this configuration may lose acknowledged writes, or null. */
export function findDataLossRisk(config: StoreConfig, servers: number): string | null {
  const majority = (servers >> 1) + 1;
  const { acknowledge, copyHas, flush, failover, successor, fenced, afterThat } = config;
  if (failover === 'automatic') {
    if (acknowledge + majority <= servers)
      return `a write is acknowledged once ${acknowledge === 1 ? 'the primary alone has' : `${acknowledge} of ${servers} replicas have`} it (acknowledge), so a new primary may lack it`;
    if (successor === 'any')
      return 'any replica may take over (successor: any), even one that lacks writes';
    if (!fenced)
      return 'a partitioned primary keeps serving after another has taken over (fenced: false)';
    if (config.oldPrimaryServesUs > 0)
      return 'a returning primary keeps serving from its own disk (oldPrimaryServes)';
  }
  if (config.acknowledgeWithinUs > 0 && afterThat === 'asynchronous')
    return 'the primary falls back to asynchronous replication after acknowledgeWithin';
  if (flush !== 'always')
    return `writes are acknowledged before they are synced to disk (flush: ${flush})`;
  if (acknowledge > 1 && copyHas === 'received')
    return 'replicas acknowledge writes that they have only in memory (copyHas: received)';
  return null;
}

function findDirtyReadRisk({
  acknowledge,
  primaryShows,
  newPrimaryShows,
  copiesShow,
  reads,
}: StoreConfig): string | null {
  if (acknowledge === 1) return null;
  if (primaryShows === 'applied')
    return 'the primary exposes writes before they are acknowledged (primaryShows: applied)';
  if (newPrimaryShows === 'applied')
    return 'a new primary exposes writes before they are acknowledged (newPrimaryShows: applied)';
  if (reads !== 'primary' && copiesShow === 'applied')
    return 'replicas expose writes before they are acknowledged (copiesShow: applied)';
  return null;
}
