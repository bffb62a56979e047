import { definitionOf, type FaultKind } from '../../../sim/faults/fault-kinds.ts';

/**
 * The time that is left of a lock is counted on the assumption that clocks keep time within the drift margin; whom a lock
 * protects is judged all the same.
 */
export function excuse(property: string, faults: readonly string[]): string | null {
  const wrong = faults.filter((kind) => definitionOf(kind as FaultKind).on === 'clock');
  if (wrong.length === 0 || property !== 'validity-at-return') return null;
  return `RedLock counts on clocks that keep time within its drift margin, and here they did not (${wrong.join(', ')}; Redis documentation, Distributed Locks with Redis: safety argument)`;
}
