import { readFileSync, statSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

import { recordInput } from '../../../sim/index.ts';
import { decodeText, readTextFile, TextError } from '../../../util/index.ts';
import { rejectAt } from './compose-value.ts';

const MAX_FILE_BYTES = 1_000_000;

/** Reads a text file, or a gzipped init script, with `\n` as its line ending. */
export function readInput(file: string): string {
  recordInput('content', file);
  try {
    const text = file.endsWith('.sql.gz')
      ? decodeText(gunzipSync(readFileSync(file)))
      : readTextFile(file);
    return text.replaceAll(/\r\n?/g, '\n');
  } catch (error) {
    const place = { file, line: 0, column: 1, path: '' };
    if (error instanceof TextError)
      rejectAt({ ...place, line: error.line }, error.problem, error.fix);
    return rejectAt(place, `cannot read the file: ${(error as Error).message}`, '');
  }
}

/** Like {@link readInput}, for a Compose file or an environment file. */
export function readLimitedInput(file: string): string {
  if (statSync(file).size > MAX_FILE_BYTES)
    rejectAt(
      { file, line: 1, column: 1, path: '' },
      'the file is larger than 1 MB',
      'check the path',
    );
  return readInput(file);
}
