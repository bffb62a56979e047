import { parseDurationUs, writeDuration } from '../../scenario/spec/units.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import type { Pass } from './passes.ts';

const START_TIMES = 24;

/**
 * Some operations matter only because they shift the timing. None can be removed alone, but all can
 * if the faults start at another time. Use this pass after the others make no more progress.
 */
export const dropOperationsByShiftingFaults: Pass = (document, trials) => {
  const { faults = [], script = [] } = document;
  const firstUs = Math.min(
    ...faults.flatMap(({ at }) => (at === undefined ? [] : [parseDurationUs(at)])),
  );
  if (script.length < 2 || firstUs === Infinity) return document;
  // The run was already trimmed to end at the failure, so later faults need a longer duration.
  const endUs = 2 * parseDurationUs(document.duration);
  for (let index = 0; index < START_TIMES; index += 1) {
    const byUs = Math.floor((endUs * index) / START_TIMES / 1_000) * 1_000 - firstUs;
    const moved: ScenarioDocument = {
      ...document,
      duration: writeDuration(endUs),
      script: [],
      faults: faults.map((fault) =>
        fault.at === undefined
          ? fault
          : { ...fault, at: writeDuration(parseDurationUs(fault.at) + byUs) },
      ),
    };
    if (trials.fails(moved)) return moved;
  }
  return document;
};
