import {
  projectPath,
  selectScenario,
  type PathFormatter,
  type RunSelector,
} from '../../report/index.ts';
import type { OpenedRun } from './open-run.ts';

/** Selects a run by its scenario and seed, or by its folder if they do not determine it. */
export function selectRun(
  { scenario, seed, keptOnlyIn }: OpenedRun,
  formatPath: PathFormatter = projectPath,
): RunSelector {
  if (keptOnlyIn !== null) return { target: formatPath(keptOnlyIn) };
  return {
    ...selectScenario(scenario.name, scenario.file, scenario.subject.name, formatPath),
    seed,
  };
}
