import { parse } from 'yaml';

import { listYamlFiles, type Chapter } from '../../search/index.ts';
import { packagePath, readTextFile } from '../../util/index.ts';

/** Reads the bundled claims. The names of the files give the order of the chapters. */
export function readChapters(): Chapter[] {
  return listYamlFiles(packagePath('claims'))
    .toSorted((a, b) => (a < b ? -1 : 1))
    .map((file) => parse(readTextFile(file)) as Chapter);
}
