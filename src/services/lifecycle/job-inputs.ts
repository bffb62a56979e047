// Decides whether the files that jobs have read are unchanged. Modules and their resolutions are
// cached per thread, so the inputs are everything that the thread has read, and not only the jobs.

import { createHash } from 'node:crypto';
import { lstatSync, readdirSync, readlinkSync, realpathSync } from 'node:fs';

import { getInputs, recordInput, takeFingerprint, type HostInput } from '../../sim/index.ts';
import { runtime } from './service-runtime.ts';

export interface JobInputs {
  readonly files: readonly (HostInput & { readonly details: string })[];
  /** The output of a compiler also depends on files that only the compiler reads. */
  readonly compiled: readonly (readonly [path: string, config: string | null, hash: string])[];
}

/**
 * Returns null if a file has changed since this thread read it.
 * @param listed The directories that the jobs have listed. Nothing caches a listing.
 */
export function collectJobInputs(listed: ReadonlySet<string>): JobInputs | null {
  // The variables of the host reach a job only through its definition.
  const inputs = getInputs().filter(({ kind, path }) =>
    kind === 'listing' ? listed.has(path) : kind !== 'variables',
  );
  if (!inputs.every(isCurrent)) return null;
  return {
    files: inputs.map((input) => ({ ...input, details: readDetails(input) })),
    compiled: runtime.loaded
      .listCompiledFiles()
      .map(([path, config]) => [path, config, hashCompiled(path, config)]),
  };
}

export function areInputsUnchanged({ files, compiled }: JobInputs): boolean {
  const toKey = ({ kind, path }: HostInput): string => `${kind} ${path}`;
  // This thread may still use an older version of a file.
  const seen = new Map(getInputs().map((input) => [toKey(input), input.fingerprint]));
  return (
    files.every(
      (input) =>
        (seen.get(toKey(input)) ?? input.fingerprint) === input.fingerprint &&
        isCurrent(input) &&
        readDetails(input) === input.details,
    ) && compiled.every(([path, config, hash]) => hashCompiled(path, config) === hash)
  );
}

/** Has the effects of reading the files: campaigns notice changes, and secrets are masked. */
export function adoptJobInputs({ files }: JobInputs): void {
  for (const { kind, path } of files) recordInput(kind, path);
}

function isCurrent({ kind, path, fingerprint }: HostInput): boolean {
  return takeFingerprint(kind, path) === fingerprint;
}

/** Returns what a job can see of a path, but a fingerprint leaves out. */
function readDetails({ kind, path }: HostInput): string {
  try {
    if (kind === 'listing') {
      const entries = readdirSync(path, { withFileTypes: true });
      const others = entries.filter((one) => !one.isFile() && one.name !== '.splitbrain');
      return hash(others.map((one) => `${one.name} ${one.isDirectory()}`).join('/'));
    }
    const stats = lstatSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return '';
    return [
      stats.isSymbolicLink() ? readlinkSync(path) : '',
      stats.isFile() ? `${stats.size} ${stats.mode & 0o111}` : '',
      // The host loads an add-on itself, so nothing has recorded its content.
      // @standard Node.js's extension for native add-ons
      path.endsWith('.node') ? takeFingerprint('content', path) : '',
      realpathSync.native(path),
    ].join('\n');
  } catch {
    return '';
  }
}

function hashCompiled(path: string, config: string | null): string {
  return hash(runtime.loaded.compileFile(path, config));
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('base64');
}
