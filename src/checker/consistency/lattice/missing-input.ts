import type { History } from '../../../history/index.ts';
import { isConsistency, LEVEL_TABLE } from './consistency.ts';

/**
 * Returns the reason why a history cannot pass a check for lack of input, or undefined.
 * @param checked A level, or `invariant` for a workload.
 * @param passesInRealTime Whether one order respects real time, and so any client's order too.
 */
export function describeMissingInput(
  { columns: { gaps = [] } }: History,
  checked: string,
  passesInRealTime: () => boolean = () => false,
): string | undefined {
  const order = isConsistency(checked) ? LEVEL_TABLE[checked].order : 'none';
  const hasRealTime = gaps.every(({ missing }) => missing !== 'real-time');
  const gap = gaps.find(({ missing }) =>
    missing === 'clients'
      ? order === 'session' && !(hasRealTime && passesInRealTime())
      : missing === 'operations' || order === 'real-time',
  );
  return gap && `no violation was found, but the check lacks input that it needs: ${gap.cause}.`;
}
