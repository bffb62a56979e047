// Overview: Code that all lock protocols share. Each client runs a `LockWorker` (worker.ts), which
// increments a counter on the protected resource (resource.ts) while it holds a lock. `LockChecker`
// (lock-checker.ts) checks mutual exclusion of belief (which clients believe that they hold the
// lock) and of effect (which writes the resource applies). Each protocol checks its service's
// grants itself.

export {
  BELIEF_PROPERTIES,
  DATA_PROPERTIES,
  listDelayRisks,
  listLockDelayBounds,
  reliesOnLeases,
} from './risks.ts';
export {
  createRaftSection,
  ensembleRows,
  ENTRIES_PER_SNAPSHOT,
  validateEnsembleSize,
} from './ensemble.ts';
export { findUntriedTiming } from './harmful-timing.ts';
export { lockInvariants } from './invariants.ts';
export { formatMs } from '../../kit/exemption.ts';
export { excludes, citeTime, LockChecker } from './lock-checker.ts';
export type { Grant } from './lock-checker.ts';
export type { LockUsage } from './lock-usage.ts';

export { checkRows, validateFencing, workerRows } from './rows.ts';
export { ReplayWindow } from './replay-window.ts';
export { ResourceNode } from './resource.ts';
export { resourceMessageTypes } from './resource-messages.ts';
export {
  beginOperation,
  endLocks,
  enterLockPhase,
  getLockTimeline,
  hasLockQuorum,
  listSkipped,
  LOCK_METRICS,
  lockWorkload,
  measureLocks,
  sectionWaits,
  validateLockName,
} from './definition.ts';
export { DEFAULT_POLL_US, LockWorker } from './worker.ts';
export type { HeldLock, LockService } from './worker.ts';
export { resourceView, workerLane } from './view.ts';
export { lockMarkTexts } from './mark-texts.ts';
export { ClientTime } from './client-time.ts';
export { createGoals, FeatureLog } from './feature-log.ts';
export { listHolders, performHolds, type LongHold } from './long-holds.ts';
export { MessageLog, type Transit } from './message-log.ts';
export { contendAt, FIRST_ELECTION, pauseHolder } from './small-runs.ts';
