// Overview: Code that all lock protocols share. Each client runs a `LockWorker` (worker.ts), which
// increments a counter on the protected resource (resource.ts) while it holds a lock. `LockChecker`
// (lock-judge.ts) checks mutual exclusion of belief (which clients believe that they hold the lock)
// and of effect (which writes the resource applies). Each protocol checks its service's grants
// itself.

export { coreSection, ensembleRows, refuseWeakEnsemble } from './ensemble.ts';
export { lockInvariants } from './invariants.ts';
export { excludes, inMs, LockJudge } from './lock-judge.ts';
export type { Grant } from './lock-judge.ts';
export { sectionWaits } from './recovery.ts';
export { judgedRows, refuseUselessFence, workerRows } from './rows.ts';
export { ResourceNode } from './resource.ts';
export { resourceMessageTypes } from './resource-messages.ts';
export {
  endLocks,
  getLockTimeline,
  listSkipped,
  LOCK_METRICS,
  lockWorkload,
  measureLocks,
  unfitSlash,
} from './definition.ts';
export { LOOK_UP_US, LockWorker } from './worker.ts';
export type { HeldLock, LockService } from './worker.ts';
export { toldResource, workerLane } from './view.ts';
