// Finds the environment files that splitbrain does not parse for a run, because the user's code does.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';

import { parse } from 'dotenv';

import { decodeLeniently } from '../text/decode-text.ts';
import { addVariables } from './mask-secrets.ts';

const MAX_BYTES = 1_000_000;
const ENV_FILE_NAME = /^\.env(?:$|[._-])|\.env$/;
const SOURCE_FILE_NAME = /\.(?:[cm]?[jt]sx?|json|map)$/;
/** Comments and section headers may precede the first assignment. */
const FIRST_ASSIGNMENT = /^(?:[ \t]*(?:[#;[].*)?\r?\n)*(?:export )?[A-Z][A-Z\d_]* ?=/;

/** Masks the secrets in a file that a service has read, if it is an environment file. */
export function addFileSecrets(file: string, bytes: Uint8Array): void {
  if (bytes.length > MAX_BYTES || SOURCE_FILE_NAME.test(file)) return;
  if (file.includes(`${sep}node_modules${sep}`)) return;
  const text = decodeLeniently(bytes);
  if (!ENV_FILE_NAME.test(basename(file)) && !FIRST_ASSIGNMENT.test(text)) return;
  addVariables(Object.entries(parse(text, { fast: true })));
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
    const file = join(folder, name);
    const stats = ENV_FILE_NAME.test(name) ? attempt(() => statSync(file)) : undefined;
    if (stats?.isFile() !== true || stats.size > MAX_BYTES) continue;
    addFileSecrets(file, attempt(() => readFileSync(file)) ?? new Uint8Array());
  }
}

/** A file that cannot be read has no secrets that a run could see. */
function attempt<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
