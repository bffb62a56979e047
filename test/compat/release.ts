import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync } from 'node:fs';
import { renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

const HERE = fileURLToPath(new URL('.', import.meta.url));

/** The releases that `tools/compat/record.mjs` recorded, one folder each. */
export const RELEASES = readdirSync(HERE, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

/** Lists the releases whose record has this file. Earlier ones lack the feature. */
export function listReleasesWith(file: string): string[] {
  return RELEASES.filter((release) => existsSync(join(HERE, release, file)));
}

export function readPacked<T>(release: string, name: string): T {
  return JSON.parse(
    gunzipSync(readFileSync(join(HERE, release, `${name}.json.gz`))).toString(),
  ) as T;
}

export function readRecorded<T>(release: string, file: string): T {
  return JSON.parse(readFileSync(join(HERE, release, file), 'utf8')) as T;
}

interface Programs {
  /** The examples and templates of the release, by path. */
  readonly files: Readonly<Record<string, string>>;
  /** The names of the scenarios that `splitbrain run <path>` ran. */
  readonly scenarios: Readonly<Record<string, readonly string[]>>;
}

/** Returns the user programs that were recorded for a release. The first release has none. */
export function readPrograms(release: string): Programs {
  return existsSync(join(HERE, release, 'programs.json.gz'))
    ? readPacked<Programs>(release, 'programs')
    : { files: {}, scenarios: {} };
}

/** Writes texts under their relative paths and returns the full paths. */
export function writeFiles(folder: string, files: Readonly<Record<string, string>>): string[] {
  return Object.entries(files).map(([file, text]) => {
    const path = join(folder, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return path;
  });
}

/**
 * Creates a temporary project with the files that a release stored: scenarios, runs, campaigns,
 * shards and a corpus.
 */
export function createProject(release: string): string {
  const folder = mkdtempSync(join(tmpdir(), `splitbrain-${release}-`));
  cpSync(join(HERE, release, 'files'), folder, { recursive: true });
  renameSync(join(folder, 'dot-splitbrain'), join(folder, '.splitbrain'));
  writeFiles(folder, readPrograms(release).files);
  return folder;
}
