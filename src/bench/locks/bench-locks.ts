// Overview: Compares lock schemes in simulated time. `scheme.ts` lists the schemes, `cost.ts`
// measures them, and `check-fault.ts` tests their safety under each fault.

import type { Metrics } from '../speed/engine-bench.ts';
import { measureNextGrantBound } from './bounds.ts';
import { measureLockCost } from './cost.ts';
import { checkFault } from './check-fault.ts';
import { LOCK_FAULTS } from './lock-fault.ts';
import { LOCK_SCHEMES } from './scheme.ts';

/**
 * Measures the cost of each lock scheme and, unless `quick` is set, its safety under each fault (1
 * means violated). All results use simulated time, so they are the same on every machine.
 * `docs/protocols/lock-comparison.md` shows them as tables.
 */
export function benchLocks(quick: boolean): Metrics {
  const metrics: Metrics = {};
  for (const scheme of LOCK_SCHEMES) {
    const { id } = scheme;
    const cost = measureLockCost(scheme);
    metrics[`${id}.messagesPerLock`] = cost.messagesPerGrant;
    metrics[`${id}.syncsPerLock`] = cost.syncsPerGrant;
    metrics[`${id}.waitMedianMs`] = cost.waitMedianUs / 1_000;
    metrics[`${id}.wait99Ms`] = cost.wait99Us / 1_000;
    metrics[`${id}.evenness`] = cost.evenness;
    metrics[`${id}.overtakes`] = cost.overtakes;
    metrics[`${id}.nextGrantAfterCrashMs`] = measureNextGrantBound(scheme).measuredUs / 1_000;
    if (quick) continue;
    for (const fault of LOCK_FAULTS) {
      const { broken, overrunUs } = checkFault(scheme, fault);
      for (const [notion, is] of Object.entries(broken))
        metrics[`${id}.${fault.id}.${notion}Broken`] = is ? 1 : 0;
      metrics[`${id}.${fault.id}.overrunMs`] = overrunUs / 1_000;
    }
  }
  return metrics;
}
