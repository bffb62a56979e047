import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { skipUnless } from '../support/skip.ts';

/** Histories from other projects, which we may not redistribute. See test/histories/README.md. */
export const EXTERNAL_HISTORIES = process.env['SPLITBRAIN_TEST_HISTORIES'] || undefined;

/** Test options that skip a test if the external histories are not available. */
export const NEEDS_EXTERNAL_HISTORIES = skipUnless(
  EXTERNAL_HISTORIES !== undefined,
  'needs histories from other projects: set SPLITBRAIN_TEST_HISTORIES',
);

/** The folder of the histories that this project recorded. */
export const RECORDED_HISTORIES = join(dirname(fileURLToPath(import.meta.url)), '..', 'histories');

/** Lists the recorded fixtures. A name with `-ok.` comes from a correct system. */
export const listRecordedHistories = (): { file: string; isCorrect: boolean }[] =>
  readdirSync(RECORDED_HISTORIES)
    .filter((file) => file !== 'README.md')
    .map((file) => ({ file, isCorrect: file.includes('-ok.') }));

export interface KnownVerdict {
  readonly file: string;
  readonly model: string;
  readonly expected: 'ok' | 'violation';
}

/** Parses the VERDICTS.tsv in a folder. */
export function knownVerdicts(folder: string): KnownVerdict[] {
  return readFileSync(join(folder, 'VERDICTS.tsv'), 'utf8')
    .split('\n')
    .slice(1)
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const [file, model, expected] = line.split('\t') as [string, string, 'ok' | 'violation'];
      return { file, model, expected };
    });
}
