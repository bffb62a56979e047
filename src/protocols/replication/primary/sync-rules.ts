// The settings under which a store exposes only writes that its primary has synced.

import type { StoreConfig } from '../config.ts';

/**
 * If a write waits only for the primary's fsync, that fsync commits it. A power loss would take back
 * what a client had read before then.
 */
export function commitsBySync({ acknowledge, flush }: StoreConfig): boolean {
  return acknowledge === 1 && flush === 'always';
}

/**
 * Where the store loses no committed write, a replica must not expose one that the primary's power
 * loss can take back.
 */
export function shipsAfterSync(config: StoreConfig, serverCount: number): boolean {
  const isLossless = config.failover === 'none' || serverCount <= 2;
  return config.flush === 'buffered' || (isLossless && commitsBySync(config));
}
