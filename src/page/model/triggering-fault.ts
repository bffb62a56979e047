import { getFaultDefinition } from '../../sim/index.ts';
import type { FaultData } from '../../report/html/report-data.ts';
import { findCausalChain } from './causality.ts';
import { findDroppingFault } from './dropped-messages.ts';
import type { RunModel } from './run-model.ts';

/** Returns the fault that dropped a row's message, or at which its chain of causes starts. */
export function findTriggeringFault(model: RunModel, row: number): FaultData | null {
  const { faults } = model.data.head;
  const first = findCausalChain(model, row).at(-1) ?? row;
  const cause = faults.find(({ startRow }) => startRow >= 0 && startRow === first);
  return (
    findDroppingFault(model, row) ?? (cause === undefined ? null : findOriginalCrash(faults, cause))
  );
}

/**
 * If a crash fault hit a server that was already down, returns the earlier fault that took it down.
 */
function findOriginalCrash(faults: readonly FaultData[], crash: FaultData): FaultData {
  if (crash.effect > 0 || getFaultDefinition(crash.kind).takesDown !== true) return crash;
  const before = faults.findLast(
    ({ kind, targets, effect, startRow, endRow }) =>
      effect > 0 &&
      getFaultDefinition(kind).takesDown === true &&
      targets.some((node) => crash.targets.includes(node)) &&
      startRow <= crash.startRow &&
      (endRow < 0 || endRow >= crash.startRow),
  );
  return before ?? crash;
}
