import { existsSync } from 'node:fs';
import { basename, relative } from 'node:path';

import type { RecordedSubject } from '../../search/index.ts';
import { getProtocolFile } from '../../scenario/index.ts';
import { MODULE_ARGUMENT } from './module-argument.ts';
import { readFuzzResult } from './result-file.ts';

/** The fields of a campaign result that locate a scenario's code. */
export interface SubjectSource {
  readonly file: string;
  readonly recorded: RecordedSubject;
}

/** Returns the file that defines a subject's user-defined protocol. */
export function getSubjectCodeFile({ recorded }: SubjectSource): string {
  return recorded.protocol?.file ?? recorded.word;
}

/** Lists the files that may define the protocols in a `fuzz --json` result. */
export function listCampaignCodeFiles(file: string): readonly string[] {
  try {
    const { subjects } = readFuzzResult(file) as {
      readonly subjects: readonly SubjectSource[];
    };
    return subjects.map((subject) => getSubjectCodeFile(subject));
  } catch {
    return []; // The command that reads an invalid file reports the error.
  }
}

/** Returns the error message for a recording whose code is not on this machine. */
export function describeMissingCode(
  recorded: string,
  what: 'run' | 'campaign',
  files: readonly string[],
): string {
  return (
    `${recorded}: this ${what} needs ${files.join(', ')}, which was not found. ` +
    "Run the command in that project's folder, or pass the file with --protocol <file>"
  );
}

/**
 * Returns the current path of a recorded scenario. If the scenario is defined in the same file as
 * its protocol, `--protocol` gives the new location of both.
 */
export function relocateScenarioFile(recorded: string, protocol: string): string {
  const code = getProtocolFile(protocol);
  if (code === null) return recorded;
  const current = relative(process.cwd(), code);
  const [, program] = MODULE_ARGUMENT.exec(recorded) ?? [];
  if (program !== undefined && basename(program) === basename(code))
    return current + recorded.slice(program.length);
  return /\.ya?ml$/i.test(code) && !existsSync(recorded) ? current : recorded;
}
