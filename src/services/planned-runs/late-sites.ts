// Background work that the fault window misses, such as a job that runs once a minute. It gets its
// faults after the clients have finished, so the quiet period that `until` gives them is kept.

import type { Fault } from '../../sim/index.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import type { Baseline } from '../auto/baseline.ts';
import { createExtension } from '../auto/extend-duration.ts';
import type { FaultWindow } from '../auto/system-model.ts';
import type { AimedFault } from './aim-faults.ts';
import { findRoot } from './call-roles.ts';
import { listCallSites, type CallSite } from './call-sites.ts';

const SECOND_US = 1_000_000;
/** The time that a fault needs to show its consequences. */
const MIN_QUIET_US = 10 * SECOND_US;
/** Late runs are long, so they get one place of this many until the other runs are used up. */
const LATE_RUN_PERIOD = 8;

export function getLateWindow({ clientsEndUs }: Baseline, { untilUs }: FaultWindow): FaultWindow {
  return { fromUs: Math.max(untilUs, clientsEndUs), untilUs: Infinity, endUs: Infinity };
}

/** Lists the sites of background work that are not among `known`, each with its first occurrence. */
export function listLateSites(
  baseline: Baseline,
  window: FaultWindow,
  known: readonly CallSite[],
): CallSite[] {
  const keys = new Set(known.map(({ key }) => key));
  return listCallSites(baseline, window)
    .filter(({ key, isHousekeeping, allCalls: [call] }) => {
      const isBackground = baseline.nodes[findRoot(call!).from]!.role !== 'client';
      return !keys.has(key) && isBackground && !isHousekeeping && call!.kind !== 'connect';
    })
    .map((site) => ({ ...site, calls: site.allCalls.slice(0, 1), weight: 1 }));
}

/** Returns the fault that leaves the scenario's quiet period after a late fault, if one is needed. */
export function extendPast(
  scenario: Scenario,
  { endUs }: FaultWindow,
  { atUs, forUs }: AimedFault,
): Fault | null {
  const quietUs = Math.max(scenario.durationUs - endUs, MIN_QUIET_US);
  const missingUs = atUs + forUs + quietUs - scenario.durationUs;
  if (missingUs <= 0) return null;
  return createExtension(scenario, Math.ceil(missingUs / SECOND_US) * SECOND_US);
}

/** Spreads the late runs over the others. Both keep their order. */
export function insertLateRuns<Run>(runs: readonly Run[], late: readonly Run[]): Run[] {
  const all = [...runs];
  for (const [index, run] of late.entries()) all.splice((index + 1) * LATE_RUN_PERIOD - 1, 0, run);
  return all;
}
