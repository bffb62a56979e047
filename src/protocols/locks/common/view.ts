import type { LaneState } from '../../kit/lane.ts';
import { told, type ToldClass } from '../../kit/program-view.ts';
import { ResourceNode } from './resource.ts';
import type { HeldLock, LockWorker } from './worker.ts';

/** Shows each counter of the protected resource and the highest token that it has seen. */
export const toldResource: ToldClass = told(ResourceNode, {
  role: 'resource',
  rank: () => -1,
  line: ({ cells }) => `resource ${countersOf(cells) || 'untouched'}`,
  lane: ({ cells }) => ({
    tone: 'rest',
    role: 'resource',
    label: countersOf(cells),
    fields: Object.fromEntries(
      [...cells].map(([key, { value, maxToken }]) => [key, { value, maxToken }]),
    ),
  }),
});

/** Formats the counters, such as `x=3 y=1`. */
function countersOf(cells: ResourceNode['cells']): string {
  return [...cells].map(([key, { value }]) => `${key}=${value}`).join(' ');
}

/** Shows a client as idle, waiting for a lock, or in its critical section. */
export function workerLane({ wish }: LockWorker<HeldLock>): LaneState {
  if (wish === null) return { tone: 'rest', role: 'idle', label: '', fields: {} };
  const { key, lock } = wish;
  if (lock === null) return { tone: 'bid', role: 'waiter', label: key, fields: { waitsFor: key } };
  const token = lock.token === null ? '' : ` #${lock.token}`;
  return {
    tone: 'lead',
    role: 'holder',
    label: `${key}${token}`,
    fields: { holds: key, token: lock.token, grant: lock.grant },
  };
}
