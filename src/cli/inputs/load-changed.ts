import { loadOwnModule } from '../../testing/modules/own-modules.ts';
import { ScenarioError } from '../../scenario/spec/scenario-error.ts';
import {
  changesOf,
  hasOwnServices,
  writeChanged,
  type ChangingOptions,
} from './changed-scenarios.ts';
import { CommandError } from '../io/exit-codes.ts';
import { selectScenarios, type ScenarioEntry } from './find-scenarios.ts';
import { OWN_SCENARIOS } from '../runs/service-files.ts';

/**
 * Loads the services of scenarios with `--set` applied. Loading is asynchronous, so it must finish
 * before the command reads a scenario.
 */
export async function loadChanged(
  words: readonly string[],
  options: ChangingOptions,
): Promise<void> {
  const changes = changesOf(options);
  if (changes.length === 0) return;
  for (const word of words.length === 0 ? [OWN_SCENARIOS] : words)
    for (const { file } of scenariosMeant(word))
      if (hasOwnServices(file)) for (const written of changes) await loadOne(file, written);
}

/** Returns an empty list if the argument matches no scenario. The command reports that later. */
function scenariosMeant(word: string): readonly ScenarioEntry[] {
  try {
    return selectScenarios([word]);
  } catch (error) {
    if (error instanceof CommandError) return [];
    throw error;
  }
}

async function loadOne(file: string, written: readonly string[]): Promise<void> {
  try {
    const changed = writeChanged(file, written);
    if (hasOwnServices(changed)) await loadOwnModule(changed);
  } catch (error) {
    // The command reports these errors when it reads the scenario.
    if (!(error instanceof ScenarioError || error instanceof CommandError)) throw error;
  }
}
