import { dirname } from 'node:path';

/** Returns the folder and all folders above it, nearest first. */
export function listAncestors(folder: string): string[] {
  const parent = dirname(folder);
  return parent === folder ? [folder] : [folder, ...listAncestors(parent)];
}
