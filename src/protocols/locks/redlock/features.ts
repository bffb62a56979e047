import type { HealedRun, SkippedCheck } from '../../kit/protocol.ts';
import { listHolders, performHolds, type LongHold } from '../common/index.ts';
import { getSaveDelayUs } from './background-saves.ts';
import type { RedlockConfig } from './config.ts';
import type { RedlockMonitor } from './monitor.ts';

const RENEWED_TTLS = 3;
const RENEWAL = 'lock renewed beyond its TTL';

/** Holds locks for long enough to need renewal, and to be saved in the background. */
export function exerciseFeatures(monitor: RedlockMonitor, run: HealedRun<RedlockConfig>): void {
  const { lossCheckIntervalUs, checkBelief, failover } = run.config;
  // A holder that polls for the loss of its lock believes in it for too long, by design.
  if (monitor.run === null || failover || (lossCheckIntervalUs !== null && checkBelief)) return;
  const holders = monitor.renewals === null ? [] : listHolders(run);
  performHolds(run, [
    ...holders.map((client) => planRenewal(monitor, client, run.config.ttlUs)),
    monitor.saves.planHold(monitor.run, run.syncUs),
  ]);
}

/** `Renewals` decides whether a lock that is lost on the way had to be kept. */
function planRenewal({ features }: RedlockMonitor, client: number, ttlUs: number): LongHold {
  return {
    client,
    durationUs: RENEWED_TTLS * ttlUs,
    onEnd: (_lock, isComplete) => {
      if (isComplete) features.note(RENEWAL, true);
    },
  };
}

export function listUnexercised(
  config: RedlockConfig,
  { features }: RedlockMonitor,
): SkippedCheck[] {
  const saves = config.aof === 'everysec' || getSaveDelayUs(config, 0) < Infinity;
  return [
    ...(config.extend === 'none' ? [] : features.skipUnless(RENEWAL, 'renewal-keeps-lock')),
    ...(saves ? features.skipUnless('lock saved in the background', 'saved-in-time') : []),
  ];
}
