import type { Inode } from '../../../sim/index.ts';
import { pathToString, type FilePath, type SystemCalls } from './system-calls.ts';

export interface FolderListing {
  /** The path relative to the root of the walk, which is empty for the root itself. */
  readonly folder: string;
  readonly entries: readonly (readonly [name: string, inode: Inode])[];
}

/**
 * Lists a folder and all folders below it breadth-first, following links, as `readdir` with
 * `recursive` does.
 */
export function readTree(calls: SystemCalls, root: FilePath): FolderListing[] {
  const listings: FolderListing[] = [{ folder: '', entries: calls.listDirectory(root) }];
  // The loop also visits the listings that it appends.
  for (const { folder, entries } of listings)
    for (const [name, { kind }] of entries) {
      const relative = joinRelative(folder, name);
      const path = `${pathToString(root)}/${relative}`;
      if (kind === 'folder' || (kind === 'link' && calls.getKind(path) === 'folder'))
        listings.push({ folder: relative, entries: calls.listDirectory(path) });
    }
  return listings;
}

export function joinRelative(folder: string, name: string): string {
  return folder === '' ? name : `${folder}/${name}`;
}
