// Finds the secrets in the files that a run depends on.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';

import { parse } from 'dotenv';

import { decodeLeniently } from '../text/decode-text.ts';
import { listGenerated, listGeneratedData } from './generated-text.ts';
import { addGenerated, addPublicNames, addSecrets, addVariables } from './mask-secrets.ts';
import { listNestedValues } from './scan-structure.ts';
import { findInSetting, scanSource, scanText } from './scan-text.ts';

const MAX_ENV_FILE_BYTES = 1_000_000;
/** A larger file is searched in parts, which overlap so that no secret is cut in two. */
const PART_BYTES = 1 << 24;
const OVERLAP_BYTES = 1 << 14;
const ENV_FILE_NAME = /^\.env(?:$|[._-])|\.env$/;
/** The names of packages and scripts, such as `cookie` and `auth`, do not make their values secret. */
const SOURCE_FILE_NAME = /\.[cm]?[jt]sx?$|^package\.json$/;
/** Comments and section headers may precede the first assignment. */
const FIRST_ASSIGNMENT = /^(?:[ \t]*(?:[#;[].*)?\r?\n)*(?:export )?[A-Z][A-Z\d_]* ?=/;

/** Masks the secrets in a file of any format. Installed packages and source maps have none. */
export function addFileSecrets(file: string, bytes: Uint8Array): void {
  if (file.includes(`${sep}node_modules${sep}`) || /\.(?:[cm]?[jt]s|css)\.map$/.test(file)) return;
  const name = basename(file);
  for (let at = 0; at < bytes.length; at += PART_BYTES) {
    const text = decodeLeniently(bytes.subarray(at, at + PART_BYTES + OVERLAP_BYTES));
    if (text.includes('\0')) return;
    if (SOURCE_FILE_NAME.test(name)) {
      // Stacks and replay commands need the path, which a bundler or a CI job may have generated.
      if (listGenerated(file).length > 0) addPublicNames([file]);
      addSecrets(scanSource(text));
      continue;
    }
    addSecrets(scanData(name, text));
    addGenerated(listGeneratedData(text));
    // Variables have fingerprints, and their names are labels.
    const isEnvFile = ENV_FILE_NAME.test(name) || FIRST_ASSIGNMENT.test(text);
    if (isEnvFile && bytes.length <= MAX_ENV_FILE_BYTES)
      addVariables(Object.entries(parse(text, { fast: true })));
  }
}

/** Lists the secrets that a data file names. */
export function scanData(fileName: string, text: string): string[] {
  return [...scanText(fileName, text), ...listNestedValues(text).flatMap(findInSetting)];
}

/**
 * While a simulation loads, `readdirSync` records each listing as an input of the campaign. Any new
 * file in the project, such as the result of a shard, would then count as a change of the code.
 */
const listUnrecorded = readdirSync;
const searchedFolders = new Set<string>();

/** Masks the secrets in a directory's environment files, which a simulation or a test may load. */
export function addFolderSecrets(folder: string): void {
  if (searchedFolders.has(folder)) return;
  searchedFolders.add(folder);
  for (const name of attempt(() => listUnrecorded(folder)) ?? []) {
    if (ENV_FILE_NAME.test(name)) addSecretsAt(join(folder, name));
  }
}

/**
 * A test runner has loaded a test file before splitbrain can see what it reads, so this searches
 * the files that it names.
 */
export function addTestFileSecrets(file: string): void {
  const source = addSecretsAt(file)?.toString() ?? '';
  for (const [, path] of source.matchAll(/["'`]([\w./-]{1,256})(?=["'`])/g))
    for (const folder of new Set([dirname(file), process.cwd()]))
      addSecretsAt(resolve(folder, path!));
}

function addSecretsAt(file: string): Buffer | undefined {
  const isFile = attempt(() => statSync(file, { throwIfNoEntry: false })?.isFile()) === true;
  const bytes = isFile ? attempt(() => readFileSync(file)) : undefined;
  if (bytes !== undefined) addFileSecrets(file, bytes);
  return bytes;
}

/** A file that cannot be read has no secrets that a run could see. */
function attempt<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
