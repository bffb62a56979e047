// Checks `faults-took-effect`.

import type { FaultEngine, FaultReport } from '../../sim/index.ts';
import type { Scenario } from '../model/scenario.ts';
import type { CheckResult } from './check-result.ts';

/** Selects the scheduled faults that must have an effect. */
export function listMandatoryFaults(
  { faults, mayMiss }: Scenario,
  reports: readonly FaultReport[],
): FaultReport[] {
  const scheduled = new Set(faults.map(({ id }) => id));
  return reports.filter(({ id }) => scheduled.has(id) && !mayMiss.has(id));
}

/** Returns null if no fault must have an effect. */
export function checkFaultEffects(scenario: Scenario, engine: FaultEngine): CheckResult | null {
  if (scenario.faults.length === 0) return null;
  const mandatory = listMandatoryFaults(scenario, engine.reports());
  if (mandatory.length === 0) return null;
  const ineffective = mandatory.filter(({ effect }) => effect === 0);
  if (ineffective.length === 0) return { verdict: 'holds' };
  return {
    verdict: 'vacuous',
    sentence: `${ineffective.map(({ id }) => id).join(', ')} had no effect, so the run does not test ${ineffective.length === 1 ? 'this fault' : 'these faults'}.`,
    because: [
      ...ineffective.map(explainMissedFault),
      "Change the fault's time or target, or add `mayMiss: true` to it if it need not have an effect.",
    ],
  };
}

/** Says why a fault had no effect. */
export function explainMissedFault(report: FaultReport): string {
  const { id, kind, state, targets, awaitedRole, obstacle } = report;
  const fault = `${id} (${kind})`;
  if (state === 'waiting') return `${fault} was never injected: ${describeWait(awaitedRole)}.`;
  if (obstacle !== undefined) return `${fault} was dropped: ${obstacle}.`;
  return targets.length === 0
    ? `${fault} was dropped: no node matched its target when it was due.`
    : `${fault} on ${targets.join(', ')} did not block, kill or change anything.`;
}

function describeWait(role: string | undefined): string {
  if (role === undefined) return 'its start time or trigger was not reached';
  const state = role === 'holder' ? 'held a lock' : `was the ${role}`;
  return `no client ${state} when it was due, or later in the fault phase`;
}
