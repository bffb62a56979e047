import { CHECK_INVARIANTS } from './invariant.ts';

const channel = CHECK_INVARIANTS
  ? process.getBuiltinModule('node:diagnostics_channel').channel('splitbrain:work')
  : null;

/** Reports simulated events and started programs to our own tests, which have a budget for each. */
export function countWork(kind: 'events' | 'programs', count: number): void {
  channel?.publish([kind, count]);
}
