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
  grants: { unit: 'count', description: 'how often the service gave a lock' },
  'overrun-max': {
    unit: 'us',
    description: 'the longest time that a client believed in a grant which the service had ended',
  },
} as const;

export function measureLocks({ judge }: LockMonitor): MetricValues<typeof LOCK_METRICS> {
  return { grants: judge.measures.grants, 'overrun-max': judge.measures.overrunUs };
}

export function listSkipped(config: { readonly judgeBelief: boolean }): readonly NotJudged[] {
  if (config.judgeBelief) return [];
  const properties = ['mutual-exclusion-belief', 'belief-within-grant'];
  return properties.map((property) => ({ property, reason: 'judgeBelief is false' }));
}

export function getLockTimeline({ judge }: LockMonitor): LockTimeline {
  return judge.timeline;
}

export function endLocks({ judge }: LockMonitor): void {
  judge.ended();
}

/** Why a lock of this name would share its path with others, and what to do; null: it does not. Contenders lie under the lock's path. */
export function unfitSlash(key: string): Unfit | null {
  if (!key.includes('/')) return null;
  return {
    reason: `"${key}" cannot name a lock: it would lie among the contenders for "${key.slice(0, key.lastIndexOf('/'))}"`,
    fix: 'write a name without a slash',
  };
}
