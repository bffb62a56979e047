import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { ModuleError } from '../../testing/modules/import-file.ts';
import { loadOwnModule } from '../../testing/modules/own-modules.ts';
import { loadProtocolFile } from '../../testing/modules/protocol-file.ts';
import { ScenarioError } from '../../scenario/spec/scenario-error.ts';
import { readTextFile } from '../../util/text/decode-text.ts';
import { codeFile } from './code-word.ts';
import { campaignCode, codeMissing } from './code-behind.ts';
import { CommandError } from '../io/exit-codes.ts';
import { ownScenarios, recordLoadFailure } from './own-code.ts';
import { resultKind } from './result-file.ts';
import { recordedPath, resolveRunFolder } from '../runs/run-folder.ts';
import { OWN_SCENARIOS, scenariosWithProtocolFile, serviceFiles } from '../runs/service-files.ts';

/**
 * Loads the modules that the arguments name or that a recorded run used. This must finish before
 * the command reads a scenario.
 */
export async function loadOwnCode(
  words: readonly string[],
  protocols: readonly string[],
): Promise<void> {
  const behind = words.flatMap((word) => modulesBehind(word, protocols));
  const named = words.flatMap((word) => codeFile(word) ?? []);
  const overrides = protocols.map((word) => codeFile(word) ?? word);
  for (const file of [...overrides, ...behind, ...named]) await loadOwnModule(file);
  // Rejects `--protocol file:export` with an export that does not exist.
  for (const word of protocols) if (!overrides.includes(word)) ownScenarios(word);
  for (const word of [...words, OWN_SCENARIOS]) {
    for (const file of scenariosWithProtocolFile(word))
      try {
        await loadProtocolFile(file, overrides);
      } catch (error) {
        if (!isFileError(error)) throw error;
        recordLoadFailure(file, error);
      }
    for (const file of serviceFiles(word))
      try {
        await loadOwnModule(file);
      } catch (error) {
        // The error is reported when the file is read, so the other files in its folder can still
        // run.
        if (!isFileError(error) || file === word) throw error;
      }
  }
}

function isFileError(error: unknown): error is Error {
  return error instanceof ScenarioError || error instanceof ModuleError;
}

/**
 * Lists the modules that a recorded run or campaign used.
 * @throws CommandError if a run's module is missing.
 */
function modulesBehind(word: string, protocols: readonly string[]): readonly string[] {
  if (resultKind(word) === 'campaign')
    return campaignCode(word).flatMap((code) => codeFile(code) ?? serviceFiles(code));
  const folder = resolveRunFolder(word);
  let modules: readonly string[];
  try {
    const text = readTextFile(join(folder, 'run.json'));
    ({ modules = [] } = JSON.parse(text) as { readonly modules?: readonly string[] });
  } catch {
    // This is not a valid run folder. The command reports that later if it needs one.
    return [];
  }
  const files = modules.map((file) => recordedPath(folder, file));
  const missing = files.filter((file) => !existsSync(file));
  // `--protocol` gives the new location of a module that has moved.
  if (missing.length === 0 || protocols.length > 0)
    return files.filter((file) => !missing.includes(file));
  throw new CommandError(codeMissing(folder, 'run', missing));
}
