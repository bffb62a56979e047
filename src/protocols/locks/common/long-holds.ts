import type { HealedRun } from '../../kit/protocol.ts';
import { LockWorker, type PlannedHold } from './worker.ts';

/** A longer hold would spend the run's events on the periodic work of the servers. */
const MAX_HOLD_US = 120_000_000;
const MAX_HOLDERS = 3;

/** A read that keeps its lock for long enough to need a feature. */
export interface LongHold extends Omit<PlannedHold, 'request' | 'onPoll'> {
  /** An index of the run's clients. */
  readonly client: number;
}

/** A fault may have broken a feature in one client only, so several clients take turns. */
export function listHolders({ clients }: HealedRun): number[] {
  return [...clients.keys()].slice(0, MAX_HOLDERS);
}

/** Performs the holds one after another. */
export function performHolds(run: HealedRun, holds: readonly LongHold[]): void {
  const [hold, ...rest] = holds.filter(({ durationUs }) => durationUs <= MAX_HOLD_US);
  if (hold === undefined) return;
  const { worker } = (run.programs[run.servers + hold.client] ?? {}) as { worker?: unknown };
  if (!(worker instanceof LockWorker)) return;
  const request = { f: 'read', key: run.keyNames[hold.client % run.keyNames.length]!, value: null };
  worker.plannedHold = {
    ...hold,
    request,
    onPoll: () => {
      run.restartBound();
    },
  };
  run.submit(hold.client, request, () => {
    performHolds(run, rest);
  });
}
