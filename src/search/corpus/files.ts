import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';

import { hasServices } from '../../scenario/index.ts';
import { compareText, readTextFile } from '../../util/index.ts';
import { listYamlFiles } from '../documents/yaml-files.ts';

/** The two files of a corpus entry. */
export interface CorpusFile {
  readonly name: string;
  readonly scenarioFile: string;
  readonly expectFile: string;
}

export function listEntryFiles(dir: string): CorpusFile[] {
  const files = existsSync(dir) ? readdirSync(dir, { recursive: true }).map(String) : [];
  return files
    .filter((file) => file.endsWith('.expect.json'))
    .sort(compareText)
    .map((file) => {
      const expectFile = join(dir, file);
      const scenarioFile = expectFile.replace(/\.expect\.json$/, '.yaml');
      return { name: basename(file, '.expect.json'), scenarioFile, expectFile };
    });
}

/** Lists the scenarios of a corpus that lack their `.expect.json`. A services file is no entry. */
export function listIncompleteEntries(dir: string): string[] {
  return listYamlFiles(dir).filter(
    (file) => !existsSync(file.replace(/\.ya?ml$/i, '.expect.json')) && !definesServices(file),
  );
}

function definesServices(file: string): boolean {
  try {
    return hasServices(readTextFile(file));
  } catch {
    return false; // An unreadable file is listed as incomplete.
  }
}
