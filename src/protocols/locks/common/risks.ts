import { selectFaults } from '../../../sim/index.ts';
import type { DelayBound, Risk } from '../../kit/protocol.ts';
import type { WorkerConfig } from './worker.ts';

/** Two of the longest pauses that a suite draws for `pause-client`, back to back. */
const MAX_SHORT_PAUSE_US = 4_800_000;
const LONG_PAUSES = selectFaults(['pauses', 'hits-clients', 'long']);
const SHORT_PAUSES = selectFaults(['pauses', 'hits-clients', 'short']);
const HELD_MESSAGES = selectFaults(['holds-messages', 'hits-clients']);
const LATE_MESSAGES = selectFaults(['reorders-messages', 'hits-clients', 'long']);

export const BELIEF_PROPERTIES = ['mutual-exclusion-belief', 'belief-within-grant'] as const;
export const DATA_PROPERTIES = [
  'no-lost-update',
  'mutual-exclusion-effect',
  'linearizable',
  'sequential',
] as const;

interface LockConfig extends Pick<WorkerConfig, 'resourceTimeoutUs' | 'holdUs'> {
  readonly resourceChecks: boolean;
  readonly checkBelief: boolean;
}

/** Only fencing protects the resource from a paused holder, and nothing protects its belief. */
export function reliesOnLeases({ resourceChecks, checkBelief }: LockConfig): boolean {
  return !resourceChecks || checkBelief;
}

/**
 * Lists what a lock assumes about delays (Kleppmann 2016).
 * @param lease The `config:` key and the length of the lease.
 */
export function listLockDelayBounds(
  config: LockConfig,
  lease: Pick<DelayBound, 'setting' | 'maxUs'>,
): DelayBound[] {
  const pause = { statement: 'A holder is never paused for longer than its lease.', ...lease };
  const write = {
    statement: 'Without fencing, a write reaches the resource before its client gives up on it.',
    setting: 'resourceTimeout',
    maxUs: config.resourceTimeoutUs,
    types: ['ResourceWrite'],
  };
  return [...(reliesOnLeases(config) ? [pause] : []), ...(config.resourceChecks ? [] : [write])];
}

/** Lists what exceeding those bounds does to a lock. */
export function listDelayRisks(config: LockConfig, leaseUs: number): Risk[] {
  const isShort = leaseUs - config.holdUs[1] < MAX_SHORT_PAUSE_US;
  const pause = {
    assumption: 'pauses are shorter than leases',
    faults: [...LONG_PAUSES, ...(isShort ? SHORT_PAUSES : [])],
    timeoutUs: leaseUs,
  } as const;
  const unfenced = { settings: ['fence', 'resourceChecks'], properties: DATA_PROPERTIES };
  const ofData: Risk[] = [
    {
      ...pause,
      ...unfenced,
      reason:
        'without fencing (fence, resourceChecks), a holder that is paused beyond its lease still writes',
    },
    {
      ...unfenced,
      reason:
        'without fencing (fence, resourceChecks), a late write of a former holder is accepted',
      assumption: 'messages arrive in time',
      faults: HELD_MESSAGES,
      alsoExposedBy: LATE_MESSAGES,
    },
  ];
  const ofBelief: Risk = {
    ...pause,
    settings: ['checkBelief'],
    reason:
      'a holder that is paused beyond its lease still believes that it holds the lock (checkBelief: true)',
    properties: BELIEF_PROPERTIES,
  };
  return [...(config.resourceChecks ? [] : ofData), ...(config.checkBelief ? [ofBelief] : [])];
}
