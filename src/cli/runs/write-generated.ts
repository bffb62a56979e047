import { findOrigin, recordOrigin, selectGeneration } from '../../report/index.ts';
import type { RunPlan, ScenarioDocument } from '../../search/index.ts';
import { writeResolved } from './scenario-files.ts';

/** Like {@link writeResolved}, and makes printed commands generate it again from `source`. */
export function writeGenerated(document: ScenarioDocument, source: string, plan: RunPlan): string {
  const file = writeResolved(document);
  recordOrigin(file, { ...findOrigin(source), ...selectGeneration(plan) });
  return file;
}
