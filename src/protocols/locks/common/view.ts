import type { LaneState } from '../../kit/lane.ts';
import { defineView, type ClassView } from '../../kit/program-view.ts';
import { ResourceNode } from './resource.ts';
import type { HeldLock, LockWorker } from './worker.ts';

/** Shows each counter of the protected resource and the highest token that it has seen. */
export const resourceView: ClassView = defineView(ResourceNode, {
  role: 'resource',
  rank: () => -1,
  line: ({ cells }) => `resource ${formatCounters(cells) || 'untouched'}`,
  lane: ({ cells }) => ({
    tone: 'rest',
    role: 'resource',
    label: formatCounters(cells),
    fields: Object.fromEntries(
      [...cells].map(([key, { value, maxToken }]) => [key, { value, maxToken }]),
    ),
  }),
});

/** Formats the counters, such as `x=3 y=1`. */
function formatCounters(cells: ResourceNode['cells']): string {
  return [...cells].map(([key, { value }]) => `${key}=${value}`).join(' ');
}

/**
 * Shows a client as idle, waiting or holding a lock. A worker goes on after it has lost or released
 * its lock, so `isBelieved` decides whether it is still a holder.
 */
export function workerLane<Lock extends HeldLock>(
  { current }: Pick<LockWorker<Lock>, 'current'>,
  isBelieved: (lock: Lock) => boolean,
): LaneState {
  if (current === null) return { tone: 'rest', role: 'idle', label: '', fields: {} };
  const { key, lock } = current;
  if (lock === null) return { tone: 'bid', role: 'waiter', label: key, fields: { waitsFor: key } };
  if (!isBelieved(lock)) return { tone: 'rest', role: 'former holder', label: key, fields: {} };
  const token = lock.token === null ? '' : ` #${lock.token}`;
  return {
    tone: 'lead',
    role: 'holder',
    label: `${key}${token}`,
    fields: { holds: key, token: lock.token, grant: lock.grant },
  };
}
