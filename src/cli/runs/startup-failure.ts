import { runScenarioAsync, type RunResult } from '../../scenario/index.ts';
import { getRunSubject, getStartupOptions, type Subject, getTallies } from '../../search/index.ts';
import { loadScenario } from '../inputs/find-scenarios.ts';

/** Starts the services of each scenario without faults. Returns the first run in which one throws. */
export async function findStartupFailure(subjects: readonly Subject[]): Promise<RunResult | null> {
  for (const { file } of subjects.filter(
    (one) => getTallies(getRunSubject(one)).stopsAtStartupFailure,
  )) {
    const scenario = loadScenario(file);
    const result = await runScenarioAsync(scenario, getStartupOptions(scenario), () => true);
    if (result !== null && result.failures.length > 0) return result;
  }
  return null;
}
