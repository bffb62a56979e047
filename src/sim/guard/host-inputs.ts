import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';

import wildcardMatch from 'wildcard-match';

import { addFileSecrets, compareText, findSecrets, fingerprintSecret } from '../../util/index.ts';
import { AmbientGuard } from './guard.ts';

/**
 * The aspect of a path that a run used: a file's content, its type (or absence), or the names in a
 * directory. For `variables`, the path ends in a pattern of environment variables: `$DEBUG_*`.
 */
export type InputKind = 'content' | 'type' | 'listing' | 'variables';

/** A real file or directory that the outcome of a run may depend on. */
export interface HostInput {
  readonly kind: InputKind;
  readonly path: string;
  readonly fingerprint: string;
}

export const MISSING = 'missing';

// Modules and their sources are cached per thread, so a later run depends on what an earlier one
// read.
const inputs: HostInput[] = [];
// eslint-disable-next-line determinism/no-module-state -- see above
const recorded = new Set<string>();

// eslint-disable-next-line determinism/no-module-state -- no run reads it
let listed: Set<string> | null = null;

/** Calls `work`, and adds the directories that it lists to `folders`, even if they are recorded. */
export function collectListings<T>(folders: Set<string>, work: () => T): T {
  listed = folders;
  try {
    return work();
  } finally {
    listed = null;
  }
}

/**
 * Records the current state of an absolute path, the first time this thread uses it. Every file that
 * can reach a run passes through here, so this also masks its secrets.
 */
export function recordInput(kind: InputKind, path: string): void {
  if (kind === 'listing') listed?.add(path);
  const key = `${kind} ${path}`;
  if (recorded.has(key)) return;
  recorded.add(key);
  inputs.push({
    kind,
    path,
    fingerprint: AmbientGuard.runUnguarded(() => takeFingerprint(kind, path, addFileSecrets)),
  });
}

/** Returns what this thread has recorded so far, oldest first. */
export function getInputs(): readonly HostInput[] {
  return inputs;
}

/**
 * Returns a fingerprint of a path. It depends only on content, so a copy of the project has the
 * same ones.
 */
export function takeFingerprint(
  kind: InputKind,
  path: string,
  onRead?: (path: string, bytes: Uint8Array) => void,
): string {
  try {
    switch (kind) {
      case 'content': {
        const bytes = readFileSync(path);
        onRead?.(path, bytes);
        return hash(bytes);
      }
      case 'type':
        return statSync(path).isDirectory() ? 'directory' : 'file';
      case 'variables': {
        // A plain hash would reveal a weak secret.
        const variables = selectVariables(process.env, path.replace(/^.*\$/s, '')).map((one) =>
          findSecrets(...one).length > 0 ? [one[0], fingerprintSecret(one)] : one,
        );
        return hash(JSON.stringify(variables));
      }
      case 'listing':
        return hash(
          readdirSync(path)
            .filter((name) => name !== '.splitbrain')
            .sort((a, b) => (a < b ? -1 : 1))
            .join('/'),
        );
    }
  } catch {
    return MISSING;
  }
}

/** Returns the variables whose names match a pattern, in which `*` stands for any text. */
export function selectVariables(
  env: Readonly<Record<string, string | undefined>>,
  pattern: string,
): [name: string, value: string][] {
  const names = Object.keys(env).filter(wildcardMatch(pattern, false));
  return names.sort(compareText).map((name) => [name, env[name]!]);
}

function hash(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}
