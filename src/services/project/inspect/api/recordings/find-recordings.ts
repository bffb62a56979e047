import { Buffer } from 'node:buffer';
import { closeSync, openSync, readSync } from 'node:fs';
import { join, posix } from 'node:path';

import { decodeLeniently } from '../../../../../util/index.ts';
import { listProjectFiles } from '../../list-files.ts';

/** Folders that the list of a project's files leaves out. */
const TEST_FOLDERS = ['test', 'tests', '__tests__', 'e2e', '.postman'];
const USUAL_NAME = /\.(?:har|http|rest)$|postman_collection\.json$/i;
const POSSIBLE_NAME = /(?:postman|collection|newman).*\.json$/i;
const COLLECTION_START = /"_postman_id"|schema\.(?:get)?postman\.com\/(?:json\/)?collection/;
const START_BYTES = 16_384;

/** Lists the HAR files, Postman collections and `.http` files of a project, as relative paths. */
export function findRecordingFiles(folder: string, files: readonly string[]): string[] {
  const packages = files.filter((file) => posix.basename(file) === 'package.json');
  const inTests = [...new Set(['.', ...packages.map((file) => posix.dirname(file))])]
    .flatMap((parent) => TEST_FOLDERS.map((name) => posix.join(parent, name)))
    .flatMap((parent) => [parent, `${parent}/e2e`, `${parent}/fixtures`])
    .flatMap((parent) => listProjectFiles(join(folder, parent)).map((file) => `${parent}/${file}`));
  return [...new Set([...files, ...inTests])].filter(
    (file) =>
      USUAL_NAME.test(file) || (POSSIBLE_NAME.test(file) && isCollection(join(folder, file))),
  );
}

function isCollection(file: string): boolean {
  try {
    const [descriptor, start] = [openSync(file, 'r'), Buffer.alloc(START_BYTES)];
    try {
      readSync(descriptor, start);
    } finally {
      closeSync(descriptor);
    }
    return COLLECTION_START.test(decodeLeniently(start));
  } catch {
    return false;
  }
}
