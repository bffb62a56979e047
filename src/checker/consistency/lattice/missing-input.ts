import type { History } from '../../../history/index.ts';
import type { CheckOptions } from '../../check-options.ts';
import { markIgnoredNilRead } from '../../recognition/ignored-nil-reads.ts';
import { markUncheckedHolder } from '../../recognition/unused-input.ts';
import { isConsistency, LEVEL_TABLE } from './consistency.ts';

/** Adds a gap for each kind of recorded input that the check leaves out, although it may matter. */
export function markUncheckedInput(
  history: History,
  options: Pick<CheckOptions, 'nilRead' | 'independent' | 'model'>,
): History {
  if (typeof options.model === 'object') return history;
  return markUncheckedHolder(markIgnoredNilRead(history, options));
}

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
