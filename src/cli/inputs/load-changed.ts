import { ScenarioError } from '../../util/index.ts';
import {
  listOverrideSets,
  definesServices,
  writeChanged,
  type OverrideOptions,
} from './changed-scenarios.ts';
import { CommandError } from '../io/exit-codes.ts';
import { selectScenarios, type ScenarioEntry } from './find-scenarios.ts';
import { PROJECT_SCENARIOS } from '../runs/service-files.ts';
import { loadUserModule } from './module-loader.ts';

/**
 * Loads the services of scenarios with `--set` applied. Loading is asynchronous, so it must finish
 * before the command reads a scenario.
 */
export async function loadChangedScenarios(
  args: readonly string[],
  options: OverrideOptions,
): Promise<void> {
  const changes = listOverrideSets(options);
  if (changes.length === 0) return;
  for (const argument of args.length === 0 ? [PROJECT_SCENARIOS] : args)
    for (const { file } of trySelectScenarios(argument))
      if (definesServices(file)) for (const overrides of changes) await loadOne(file, overrides);
}

/** Returns an empty list if the argument matches no scenario. The command reports that later. */
function trySelectScenarios(argument: string): readonly ScenarioEntry[] {
  try {
    return selectScenarios([argument]);
  } catch (error) {
    if (error instanceof CommandError) return [];
    throw error;
  }
}

async function loadOne(file: string, overrides: readonly string[]): Promise<void> {
  try {
    const changed = writeChanged(file, overrides);
    if (definesServices(changed)) await loadUserModule(changed);
  } catch (error) {
    // The command reports these errors when it reads the scenario.
    if (!(error instanceof ScenarioError || error instanceof CommandError)) throw error;
  }
}
