// Reads the records of releases in test/compat.
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync } from 'node:fs';
import { renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

import { HISTORY_FILES } from './histories.mjs';

const HERE = fileURLToPath(new URL('../../test/compat/', import.meta.url));

/** The releases that `tools/compat/record.mjs` recorded, one folder each. */
export const RELEASES = readdirSync(HERE, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

/** The release whose documented programs, exports, flags and JSON fields keep working. */
export const DOCUMENTED_RELEASE = 'cb1be1c68';

export const locateRecord = (release) => join(HERE, release);

/** Lists the releases whose record has this file. Earlier ones lack the feature. */
export function listReleasesWith(file) {
  return RELEASES.filter((release) => existsSync(join(HERE, release, file)));
}

export function readPacked(release, name) {
  return JSON.parse(gunzipSync(readFileSync(join(HERE, release, `${name}.json.gz`))).toString());
}

export function readRecorded(release, file) {
  return JSON.parse(readFileSync(join(HERE, release, file), 'utf8'));
}

/**
 * Returns the examples and templates of a release (`files`), and the names of the scenarios that
 * `splitbrain run` ran for some of them (`scenarios`). A release without a record of its programs
 * gets those of {@link DOCUMENTED_RELEASE}, because its stored runs name them.
 */
export function readPrograms(release = DOCUMENTED_RELEASE) {
  const hasOwn = existsSync(join(HERE, release, 'programs.json.gz'));
  return readPacked(hasOwn ? release : DOCUMENTED_RELEASE, 'programs');
}

/** Writes texts under their relative paths and returns the full paths. */
export function writeFiles(folder, files) {
  return Object.entries(files).map(([file, text]) => {
    const path = join(folder, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return path;
  });
}

/**
 * Creates a temporary project with the files that a release stored: scenarios, runs, campaigns,
 * shards and a corpus. It also has the histories of histories.mjs.
 */
export function createProject(release) {
  const folder = mkdtempSync(join(tmpdir(), `splitbrain-${release}-`));
  cpSync(join(HERE, release, 'files'), folder, { recursive: true });
  renameSync(join(folder, 'dot-splitbrain'), join(folder, '.splitbrain'));
  writeFiles(folder, { ...readPrograms(release).files, ...HISTORY_FILES });
  return folder;
}

/** Lists the run folders of a project, relative to it. */
export function listStoredRuns(project) {
  const runs = '.splitbrain/runs';
  return readdirSync(join(project, runs), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) =>
      readdirSync(join(project, runs, name)).map((id) => `${runs}/${name}/${id}`),
    );
}
