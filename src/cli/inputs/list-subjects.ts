import type { Scenario } from '../../scenario/index.ts';
import { toError } from '../../util/index.ts';
import { printStderr } from '../io/output.ts';
import { listDefaultScenarios } from './default-scenarios.ts';
import { isBundled, loadScenario, selectScenarios } from './find-scenarios.ts';

/** Loads the scenarios that these arguments select, but only the first of each subject. */
export function loadSubjects(args: readonly string[]): Scenario[] {
  const scenarios = selectScenarios(args).map(({ file }) => loadScenario(file));
  const groups = Map.groupBy(scenarios, ({ subject }) => subject.name);
  return [...groups.values()].map(([first]) => first!);
}

/** Loads the subjects of the project in the working directory. A broken project only warns. */
export async function loadProjectSubjects(): Promise<Scenario[]> {
  const args = listDefaultScenarios();
  if (args.length === 0) return [];
  try {
    await (await import('./load-user-code.ts')).loadUserCode(args, []);
    const own = selectScenarios(args).filter(({ file }) => !isBundled(file));
    return own.length === 0 ? [] : loadSubjects(own.map(({ file }) => file));
  } catch (error) {
    printStderr(`warning: this project's scenarios do not load: ${toError(error).message}`);
    return [];
  }
}
