import { existsSync } from 'node:fs';
import { basename, relative } from 'node:path';

import type { RecordedSubject } from '../../search/documents/document.ts';
import { fileOfProtocol } from '../../scenario/registry.ts';
import { readTextFile } from '../../util/text/decode-text.ts';
import { CODE_WORD } from './code-word.ts';

/** What of a campaign's file says where its code was. */
export interface CodeOfSubject {
  readonly file: string;
  readonly recorded?: RecordedSubject;
}

/** The file that brings a subject's protocol, if it is people's own; a file of an earlier version has only the scenario's. */
export function codeOfSubject({ file, recorded }: CodeOfSubject): string {
  return recorded?.protocol?.file ?? recorded?.word ?? file;
}

/** The files that may bring the protocols of a campaign that was written as JSON. */
export function campaignCode(file: string): readonly string[] {
  try {
    const { subjects } = JSON.parse(readTextFile(file)) as {
      readonly subjects: readonly CodeOfSubject[];
    };
    return subjects.map((subject) => codeOfSubject(subject));
  } catch {
    return []; // Cut off: the command that reads it says so.
  }
}

/** That something recorded cannot be run again here, and what to do. */
export function codeMissing(
  recorded: string,
  what: 'run' | 'campaign',
  files: readonly string[],
): string {
  return (
    `${recorded}: this ${what} ran code of yours, and ${files.join(', ')} is not here. ` +
    "Call this in that project's folder, or say where the file is: --protocol <file>"
  );
}

/**
 * Where a recorded scenario is now. One with services stands in the file that brings its protocol: whoever named that with
 * `--protocol` said where it is.
 */
export function scenarioFileNow(recorded: string, protocol: string): string {
  const code = fileOfProtocol(protocol);
  if (code === null) return recorded;
  const current = relative(process.cwd(), code);
  const [, program] = CODE_WORD.exec(recorded) ?? [];
  if (program !== undefined && basename(program) === basename(code))
    return current + recorded.slice(program.length);
  return /\.ya?ml$/i.test(code) && !existsSync(recorded) ? current : recorded;
}
