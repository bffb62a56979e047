import type { HarmfulTiming } from '../../kit/definition/checks.ts';
import type { LockChecker } from './lock-checker.ts';

/**
 * A holder that checks its lock after a pause does not write, which hides the need for fencing.
 * Without the check, any pause after its read acts like one between the check and the write.
 */
const LATE_WRITE: HarmfulTiming = {
  description: "a pause between the holder's check of its lock and its write",
  settings: ['config.checkBelief=false', 'config.check=none'],
  config: { checkBelief: false, check: 'none' },
};

export function findUntriedTiming({
  checker,
}: {
  readonly checker: LockChecker;
}): HarmfulTiming | null {
  return checker.timeline.writes.every(({ outcome }) => outcome === 'applied') ? LATE_WRITE : null;
}
