import { appendFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import type { ScenarioDocument } from '../../search/documents/document.ts';
import { writeScenario, type ScenarioNotes } from '../../search/documents/write-scenario.ts';
import { withProtocolFile } from '../../testing/modules/protocol-file.ts';
import { writeAtomically } from '../../search/campaign/atomic-write.ts';
import { markSelfContained } from '../../scenario/registry.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { fileProblem } from '../io/file-error.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { pathWord } from '../../report/path-word.ts';
import { makeFolder } from '../../search/campaign/make-folder.ts';
import { RESOLVED } from './service-files.ts';

/** Writes a scenario that was drawn, and returns its file. */
export function writeResolved(document: ScenarioDocument): string {
  const seed = (document.seed ?? '1').replaceAll(/[^\w.-]/g, '_').slice(0, 40);
  const file = join(RESOLVED, `${pathWord(document.name)}-${seed}.yaml`);
  writeScenarioFile(file, document, {});
  return file;
}

/** Writes a scenario file, whole or not at all, with the path of the user's code if it runs any. */
export function writeScenarioFile(
  file: string,
  document: Partial<ScenarioDocument>,
  notes: ScenarioNotes,
): void {
  writeWhole(file, writeScenario(withProtocolFile(document, file), notes));
  markSelfContained(resolve(file));
}

/** Writes a file, whole or not at all. @throws CommandError (exit 70) that names the file. */
export function writeWhole(file: string, text: string): void {
  try {
    makeFolder(dirname(file));
    if (file.startsWith('/dev/')) {
      writeFileSync(file, text);
      return;
    }
    writeAtomically(file, text);
  } catch (error) {
    throw new CommandError(
      `cannot write ${file}: ${fileProblem(file, error)}. Free some space or name another place.`,
      EXIT.internal,
    );
  }
}

const BEGIN = '<!-- strategies: begin -->';
const END = '<!-- strategies: end -->';

/** Replaces what stands between the marks of a file. @throws CommandError when it has none. */
export function writeBetweenMarks(file: string, lines: readonly string[]): void {
  const text = readText(file);
  const [begin, end] = [text.indexOf(BEGIN), text.indexOf(END)];
  if (begin < 0 || end < begin)
    throw new CommandError(
      `${file}: expected the lines ${BEGIN} and ${END}, to write between them`,
    );
  const between = `${BEGIN}\n\n${lines.join('\n')}\n\n`;
  writeWhole(file, `${text.slice(0, begin)}${between}${text.slice(end)}`);
}

/** Adds to the job summary that GitHub shows. */
export function appendSummary(file: string, text: string): void {
  try {
    appendFileSync(file, text);
  } catch (error) {
    throw new CommandError(
      `cannot write GITHUB_STEP_SUMMARY (${file}): ${fileProblem(file, error)}`,
      EXIT.internal,
    );
  }
}
