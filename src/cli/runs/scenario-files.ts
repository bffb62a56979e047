import { appendFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

import {
  makeFolder,
  writeAtomically,
  writeScenario,
  withProtocolFile,
  type ScenarioDocument,
  type ScenarioNotes,
} from '../../search/index.ts';
import { hasServices, markSelfContained } from '../../scenario/index.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { adviseOnWriteError, describeFileError } from '../io/file-error.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { toSafeFileName } from '../../report/index.ts';
import { maskSecrets } from '../../util/index.ts';
import { prepareOutputPath } from '../io/output-path.ts';

/** Writes a generated scenario and returns the file's path. */
export function writeResolved(document: ScenarioDocument): string {
  const seed = (document.seed ?? '1').replaceAll(/[^\w.-]/g, '_').slice(0, 40);
  const file = prepareOutputPath('resolved', `${toSafeFileName(document.name)}-${seed}.yaml`);
  writeScenarioFile(file, document, {});
  return file;
}

/** Writes a scenario file atomically, adding `protocolFile` if it runs user code. */
export function writeScenarioFile(
  file: string,
  document: Partial<ScenarioDocument>,
  notes: ScenarioNotes,
): void {
  writeScenarioText(file, writeScenario(withProtocolFile(document, file), notes));
  markSelfContained(resolve(file));
}

/** A copy of the user's services keeps its values, because a mask would change their runs. */
export function writeScenarioText(file: string, text: string): void {
  writeFile(file, hasServices(text) ? text : maskSecrets(text));
}

/**
 * Writes a file atomically, with its secrets masked.
 * @throws CommandError (exit code 70) that names the file.
 */
export function writeOutputFile(file: string, text: string): void {
  writeFile(file, maskSecrets(text));
}

function writeFile(file: string, text: string): void {
  try {
    makeFolder(dirname(file));
    if (file.startsWith('/dev/')) {
      writeFileSync(file, text);
      return;
    }
    writeAtomically(file, text);
  } catch (error) {
    throw new CommandError(
      `cannot write ${file}: ${describeFileError(file, error)}. ${adviseOnWriteError(error)}.`,
      EXIT.internal,
    );
  }
}

const BEGIN = '<!-- strategies: begin -->';
const END = '<!-- strategies: end -->';

/**
 * Replaces the text between the two markers in a file.
 * @throws CommandError if they are missing.
 */
export function writeBetweenMarkers(file: string, lines: readonly string[]): void {
  const text = readText(file);
  const [begin, end] = [text.indexOf(BEGIN), text.indexOf(END)];
  if (begin < 0 || end < begin)
    throw new CommandError(
      `${file}: add the lines ${BEGIN} and ${END} to mark where the table goes`,
    );
  const between = `${BEGIN}\n\n${lines.join('\n')}\n\n`;
  writeOutputFile(file, `${text.slice(0, begin)}${between}${text.slice(end)}`);
}

/** Appends to the job summary of GitHub Actions. */
export function appendSummary(file: string, text: string): void {
  try {
    appendFileSync(file, maskSecrets(text));
  } catch (error) {
    throw new CommandError(
      `cannot write GITHUB_STEP_SUMMARY (${file}): ${describeFileError(file, error)}`,
      EXIT.internal,
    );
  }
}
