import { spawnSync } from 'node:child_process';

/**
 * Copies a directory with its owners and permissions. `cpSync` in Node.js 20 is ten times slower
 * for a database.
 */
export function copyFolder(from: string, to: string): void {
  const { status, stderr } = spawnSync('cp', ['-a', from, to], { encoding: 'utf8' });
  if (status !== 0) throw new Error(`cp failed: ${stderr}`);
}
