// The parts of a protocol definition that all lock protocols share.
import type { LockTimeline } from '../../kit/lock-timeline.ts';
import { noValue } from '../../kit/operation-values.ts';
import type { MetricValues, NotJudged, ProtocolWorkload, Unfit } from '../../kit/protocol.ts';
import type { LockJudge } from './lock-judge.ts';

interface LockMonitor {
  readonly judge: LockJudge;
}

/** Clients increment and read a counter while they hold its lock. */
export const lockWorkload: ProtocolWorkload = {
  operations: ['increment', 'read'],
  validateValue: (operation, _key, value) =>
    noValue(
      operation,
      value,
      operation === 'increment' ? 'adds 1 under the lock' : 'reads under the lock',
    ),
};

export const LOCK_METRICS = {
  grants: { unit: 'count', description: 'locks granted by the service' },
  'overrun-max': {
    unit: 'us',
    description:
      'longest time that a client believed it held a lock after the service had ended the grant',
  },
} as const;

export function measureLocks({ judge }: LockMonitor): MetricValues<typeof LOCK_METRICS> {
  return { grants: judge.measures.grants, 'overrun-max': judge.measures.overrunUs };
}

export function listSkipped(config: { readonly judgeBelief: boolean }): readonly NotJudged[] {
  if (config.judgeBelief) return [];
  const properties = ['mutual-exclusion-belief', 'belief-within-grant'];
  return properties.map((property) => ({ property, reason: 'checkBelief is false' }));
}

export function getLockTimeline({ judge }: LockMonitor): LockTimeline {
  return judge.timeline;
}

export function endLocks({ judge }: LockMonitor): void {
  judge.ended();
}

/**
 * Rejects a lock name with a slash. Contenders are stored under the lock's path, so such a lock
 * would be mistaken for a contender of another lock.
 */
export function unfitSlash(key: string): Unfit | null {
  if (!key.includes('/')) return null;
  return {
    reason: `"${key}" is not a valid lock name: it would be mistaken for a contender for "${key.slice(0, key.lastIndexOf('/'))}"`,
    fix: 'use a name without a slash',
  };
}
