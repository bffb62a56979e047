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

/** Loads scenario files with services as a command's options change them: what they start has to be there before it reads any. */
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

/** None for a word that means no scenario: the command itself will say so. */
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
    // Told by who reads it, as for any other scenario.
    if (!(error instanceof ScenarioError || error instanceof CommandError)) throw error;
  }
}
