import { existsSync } from 'node:fs';

import { NodeOutput, restoreHostVariables } from '../../sim/index.ts';
import { ScenarioError } from '../../util/index.ts';
import { resolveCodeFile } from './module-argument.ts';
import { listCampaignCodeFiles, describeMissingCode } from './recorded-code.ts';
import { CommandError } from '../io/exit-codes.ts';
import { printStderr } from '../io/output.ts';
import { selectModuleScenarios, recordLoadFailure } from './user-code.ts';
import { detectResultKind } from './result-file.ts';
import { restoreShell } from '../runs/recorded-shell.ts';
import { readRunRecord, resolveRecordedPath, resolveRunFolder } from '../runs/run-folder.ts';
import {
  PROJECT_SCENARIOS,
  listScenariosWithProtocolFile,
  listServiceFiles,
} from '../runs/service-files.ts';
import { ModuleError } from '../../search/index.ts';
import { loadUserModule } from './module-loader.ts';

/**
 * Loads the modules that the arguments name or that a recorded run used. This must finish before
 * the command reads a scenario.
 */
export async function loadUserCode(
  args: readonly string[],
  protocols: readonly string[],
): Promise<void> {
  NodeOutput.isEchoed = false;
  restoreShell(args);
  const recorded = args.flatMap((argument) => listRecordedModules(argument, protocols));
  const named = args.flatMap((argument) => resolveCodeFile(argument) ?? []);
  const overrides = protocols.map((argument) => resolveCodeFile(argument) ?? argument);
  for (const file of [...overrides, ...named]) await loadUserModule(file);
  // The recorded hash shows whether a feature of the test runner mattered.
  for (const file of recorded)
    await loadUserModule(file, (message) => {
      printStderr(`warning: ${message}`);
    });
  // Rejects `--protocol file:export` with an export that does not exist.
  for (const argument of protocols)
    if (!overrides.includes(argument)) selectModuleScenarios(argument);
  for (const argument of [...args, PROJECT_SCENARIOS]) {
    for (const file of listScenariosWithProtocolFile(argument))
      try {
        const { loadProtocolFile } =
          await import('../../services/testing/modules/protocol-file.ts');
        await loadProtocolFile(file, overrides);
      } catch (error) {
        if (!isFileError(error)) throw error;
        recordLoadFailure(file, error);
      }
    for (const file of listServiceFiles(argument))
      try {
        await loadUserModule(file);
      } catch (error) {
        // The error is reported when the file is read, so the other files in its folder can still
        // run.
        if (!isFileError(error) || file === argument) throw error;
      }
  }
}

function isFileError(error: unknown): error is Error {
  return error instanceof ScenarioError || error instanceof ModuleError;
}

/**
 * Lists the modules that a recorded run or campaign used, and restores a run's host variables.
 * @throws CommandError if a run's module is missing.
 */
function listRecordedModules(argument: string, protocols: readonly string[]): readonly string[] {
  if (detectResultKind(argument) === 'campaign')
    return listCampaignCodeFiles(argument).flatMap(
      (code) => resolveCodeFile(code) ?? listServiceFiles(code),
    );
  const folder = resolveRunFolder(argument);
  let modules: readonly string[];
  try {
    const record = readRunRecord(folder);
    modules = record.modules;
    if (record.hostEnv !== undefined) restoreHostVariables(record.hostEnv);
  } catch {
    // This is not a valid run folder. The command reports that later if it needs one.
    return [];
  }
  const files = modules.map((file) => resolveRecordedPath(folder, file));
  const missing = files.filter((file) => !existsSync(file));
  // `--protocol` gives the new location of a module that has moved.
  if (missing.length === 0 || protocols.length > 0)
    return files.filter((file) => !missing.includes(file));
  throw new CommandError(describeMissingCode(folder, 'run', missing));
}
