import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, onTestFinished } from 'vitest';

/** Installed packages are too many to read. The CLI and other tests write to the hidden folders. */
const SKIPPED: readonly string[] = ['node_modules', '.splitbrain', '.cache'];

/** Returns every entry under a directory, with the hash of each file. */
export function hashProject(directory: string): Record<string, string> {
  const hashes: Record<string, string> = {};
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    if (SKIPPED.includes(entry.name)) continue;
    const path = join(directory, entry.name);
    hashes[path] = entry.isFile()
      ? createHash('sha256').update(readFileSync(path)).digest('hex')
      : 'no file';
    if (entry.isDirectory()) Object.assign(hashes, hashProject(path));
  }
  return hashes;
}

const watched = new Set<string>();

/** Fails the running test unless the directory is byte-identical when that test has finished. */
export function expectUnchangedAfterTest(directory: string): void {
  if (watched.has(directory) || expect.getState().currentTestName === undefined) return;
  const before = hashProject(directory);
  watched.add(directory);
  onTestFinished(() => {
    watched.delete(directory);
    // A test may remove its own temporary project.
    if (existsSync(directory)) expect(hashProject(directory)).toEqual(before);
  });
}
