import type { History } from '../history/index.ts';

// eslint-disable-next-line determinism/no-module-state -- no verdict of the checker reads it
const checked = new WeakSet<History>();

export function markChecked(history: History): History {
  checked.add(history);
  return history;
}

/** Whether `check()` or `checkAll()` has been called with this object. */
export function wasChecked(history: History): boolean {
  return checked.has(history);
}
