import { selectFaults } from '../../../sim/index.ts';
import type { DelayBound } from '../../kit/protocol.ts';
import type { WorkerConfig } from './worker.ts';

/** Two of the longest pauses that a suite draws for `pause-client`, back to back. */
const MAX_SHORT_PAUSE_US = 4_800_000;
const LONG_PAUSES = selectFaults(['pauses', 'hits-clients', 'long']);
const SHORT_PAUSES = selectFaults(['pauses', 'hits-clients', 'short']);
const HELD_MESSAGES = selectFaults(['holds-messages', 'hits-clients']);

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

/** Lists the random faults that would exceed those bounds. */
export function listFatalDelays(config: LockConfig, leaseUs: number): readonly string[] {
  if (!reliesOnLeases(config)) return [];
  return [
    ...LONG_PAUSES,
    ...(leaseUs - config.holdUs[1] < MAX_SHORT_PAUSE_US ? SHORT_PAUSES : []),
    ...(config.resourceChecks ? [] : HELD_MESSAGES),
  ];
}
