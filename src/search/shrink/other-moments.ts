import { parseDurationUs, writeDuration } from '../../scenario/spec/units.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import type { Pass } from './passes.ts';

const MOMENTS = 24;

/**
 * Operations may be needed for nothing but the chance that they shift: then none of them can go alone, and with the faults at
 * another moment all can. For a document of which nothing else can go.
 */
export const withoutOperationsAtOtherMoments: Pass = (document, trials) => {
  const { faults = [], script = [] } = document;
  const firstUs = Math.min(
    ...faults.flatMap(({ at }) => (at === undefined ? [] : [parseDurationUs(at)])),
  );
  if (script.length < 2 || firstUs === Infinity) return document;
  // The run was cut short behind the failure: a fault that begins later needs as long again.
  const endUs = 2 * parseDurationUs(document.duration);
  for (let moment = 0; moment < MOMENTS; moment += 1) {
    const byUs = Math.floor((endUs * moment) / MOMENTS / 1_000) * 1_000 - firstUs;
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
