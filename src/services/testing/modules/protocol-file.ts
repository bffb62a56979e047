import { relative, resolve } from 'node:path';

import { parseDocument } from 'yaml';

import { getProtocolFile, hasProtocolFile, markSelfContained } from '../../../scenario/index.ts';
import { readTextFile, realPath, ScenarioError } from '../../../util/index.ts';
import { loadUserModule } from './user-modules.ts';
import { findProtocolFile, ModuleError } from '../../../search/index.ts';

/**
 * Loads the code that a scenario file names under `protocolFile`, unless one of `overrides` (the
 * `--protocol` files) defines its protocol.
 * @throws ScenarioError
 */
export async function loadProtocolFile(
  scenarioFile: string,
  overrides: readonly string[] = [],
): Promise<void> {
  const text = readTextFile(scenarioFile);
  if (!hasProtocolFile(text)) return;
  const document = parseDocument(text);
  const [protocol, stored] = [document.get('protocol'), document.get('protocolFile')];
  // The scenario compiler reports malformed values, with their lines.
  if (typeof protocol !== 'string' || typeof stored !== 'string') return;
  const loaded = getProtocolFile(protocol);
  if (overrides.some((file) => resolve(file) === loaded)) return;
  const problem = (message: string, fix: string): ScenarioError => {
    const line = text.split('\n').findIndex(hasProtocolFile) + 1;
    return new ScenarioError(scenarioFile, [
      { line, column: 1, path: 'protocolFile', message, fix },
    ]);
  };
  const code = findProtocolFile(stored, scenarioFile);
  if (code === undefined)
    throw problem(
      `cannot find ${stored}`,
      'run the command in the project that has this file, correct the path, or pass --protocol <file>',
    );
  if (loaded === null || realPath(loaded) !== realPath(code)) {
    const { protocols } = await loadUserModule(relative(process.cwd(), code)).catch(
      (error: unknown) => {
        throw error instanceof ModuleError ? problem(error.message, '') : error;
      },
    );
    if (!protocols.includes(protocol))
      throw problem(
        `${stored} does not define "${protocol}"`,
        `set protocol to one of: ${protocols.join(', ')}`,
      );
  }
  markSelfContained(resolve(scenarioFile));
}
