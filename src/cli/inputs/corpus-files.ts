import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';

import { packageVersion } from '../../report/index.ts';
import { PROTOCOLS, readCompletedDocument } from '../../scenario/index.ts';
import {
  parseExpectation,
  withCurrentNames,
  type Expectation,
  type KnownFailure,
  type ScenarioDocument,
} from '../../search/index.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { listServiceFiles, listYamlFiles } from '../runs/service-files.ts';
import { readText, readSource } from './find-scenarios.ts';

/** The two files of a corpus entry. */
export interface CorpusFile {
  readonly name: string;
  readonly scenarioFile: string;
  readonly expectFile: string;
}

/** @throws CommandError if the folder has no entries. */
export function listCorpusFiles(dir: string, { mayBeEmpty = false } = {}): CorpusFile[] {
  if (existsSync(dir) && !statSync(dir).isDirectory())
    throw new CommandError(`--dir ${dir}: expected the corpus folder, but this is a file`);
  const names = existsSync(dir)
    ? readdirSync(dir, { recursive: true })
        .map(String)
        .filter((file) => file.endsWith('.expect.json'))
        .sort((a, b) => (a < b ? -1 : 1))
    : [];
  if (names.length === 0 && !mayBeEmpty)
    throw new CommandError(
      `no corpus entries in ${dir}. Save a failing run with \`splitbrain corpus add\``,
      EXIT.nothingSelected,
    );
  return names.map((file) => {
    const expectFile = join(dir, file);
    const scenarioFile = expectFile.replace(/\.expect\.json$/, '.yaml');
    return { name: basename(file, '.expect.json'), scenarioFile, expectFile };
  });
}

/** Lists the scenarios of a corpus that lack their `.expect.json`. A services file is no entry. */
export function listIncompleteEntries(dir: string): string[] {
  const services = listServiceFiles(dir);
  return listYamlFiles(dir).filter(
    (file) => !services.includes(file) && !existsSync(file.replace(/\.ya?ml$/i, '.expect.json')),
  );
}

export function readExpectation({ expectFile }: Pick<CorpusFile, 'expectFile'>): Expectation {
  return parseExpectation(readText(expectFile), expectFile);
}

/** Returns the failures that a corpus expects, for `fuzz --known`. */
export function readKnownFailures(
  dir: string,
  { mayBeEmpty = false } = {},
): readonly KnownFailure[] {
  return listCorpusFiles(dir, { mayBeEmpty }).flatMap((entry): KnownFailure[] => {
    const saved = readExpectation(entry);
    if (saved.expected !== 'violated') return [];
    const file = entry.scenarioFile;
    const document = readCompletedDocument(readSource(file), file, PROTOCOLS) as ScenarioDocument;
    const { signature, violations } =
      saved.splitbrain === packageVersion()
        ? saved
        : withCurrentNames(saved, { document, file, protocols: PROTOCOLS });
    const { protocol, bug = [] } = document;
    const planted = [bug].flat().join('+');
    return [
      {
        protocol,
        bug: planted === '' ? null : planted,
        signature,
        ...(violations && { violations }),
        entry: entry.name,
      },
    ];
  });
}
