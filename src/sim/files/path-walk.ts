import { FileError } from './file-error.ts';
import type { FolderInode, Inode } from './inode.ts';
import type { Mount, MountTable } from './mount-table.ts';

/** The result of resolving a path: a directory, a name in it, and the inode if one exists. */
export interface PathLocation {
  readonly folder: FolderInode;
  /** Empty if the path ends in `/`, `.` or `..` and so refers to a directory itself. */
  readonly name: string;
  readonly inode: Inode | undefined;
  /** Whether the path has a trailing slash and must therefore be a directory. */
  readonly namesFolder: boolean;
  /** The mount that the inode, or else the directory, belongs to. */
  readonly mount?: Mount | undefined;
}

const MAX_SYMLINKS = 40;
const MAX_NAME_BYTES = 255;
const MAX_PATH_BYTES = 4096;

/** Returns the length of a name in UTF-8 bytes. */
function countUtf8Bytes(name: string): number {
  let bytes = 0;
  for (const character of name) {
    const code = character.codePointAt(0)!;
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x1_0000 ? 3 : 4;
  }
  return bytes;
}

/**
 * Determines how to resolve a final symbolic link. `target` follows it, and `link` follows it only
 * before a trailing slash. `name` never follows it, for calls that create or remove the entry.
 */
export type LastLink = 'target' | 'link' | 'name';

/** Resolves an absolute path, following symbolic links. */
export function resolvePath(
  root: FolderInode,
  path: string,
  last: LastLink,
  mounts: MountTable,
): PathLocation {
  if (path.length * 3 >= MAX_PATH_BYTES && countUtf8Bytes(path) >= MAX_PATH_BYTES)
    throw new FileError('ENAMETOOLONG');
  const waiting = splitPath(path).reverse();
  const namesFolder = /\/\.{0,2}$/.test(path) && waiting.length > 0;
  let folder = root;
  let mount: Mount | undefined;
  let links = 0;
  while (waiting.length > 0) {
    const name = waiting.pop()!;
    if (name === '..') {
      if (mount?.root === folder) [folder, mount] = [mount.parent, mount.outer];
      else folder = folder.parent;
      continue;
    }
    if (name.length * 3 > MAX_NAME_BYTES && countUtf8Bytes(name) > MAX_NAME_BYTES)
      throw new FileError('ENAMETOOLONG');
    let inode = folder.entries.get(name);
    const cover = mounts.size === 0 || inode === undefined ? undefined : mounts.get(inode);
    if (cover !== undefined && cover.outer === mount) [inode, mount] = [cover.root, cover];
    const isLast = waiting.length === 0;
    const isFollowed = !isLast || last === 'target' || (last === 'link' && namesFolder);
    if (inode?.kind === 'link' && isFollowed) {
      links += 1;
      if (links > MAX_SYMLINKS) throw new FileError('ELOOP');
      if (inode.target.startsWith('/')) [folder, mount] = [root, undefined];
      waiting.push(...splitPath(inode.target).reverse());
      continue;
    }
    if (isLast) {
      if (last !== 'name' && namesFolder && inode !== undefined && inode.kind !== 'folder')
        throw new FileError('ENOTDIR');
      return { folder, name, inode, namesFolder, mount };
    }
    if (inode === undefined) throw new FileError('ENOENT');
    if (inode.kind !== 'folder') throw new FileError('ENOTDIR');
    folder = inode;
  }
  return { folder: folder.parent, name: '', inode: folder, namesFolder: true, mount };
}

function splitPath(path: string): string[] {
  return path.split('/').filter((part) => part !== '' && part !== '.');
}

/** Returns the absolute path of a directory, or null if it has been removed. */
export function getAbsolutePath(folder: FolderInode, mount?: Mount): string | null {
  const names: string[] = [];
  for (let at = folder; at.parent !== at; at = at.parent) {
    if (at === mount?.root) return [mount.path, ...names.reverse()].join('/');
    const entry = [...at.parent.entries].find(([, inode]) => inode === at);
    if (entry === undefined) return null;
    names.push(entry[0]);
  }
  return `/${names.reverse().join('/')}`;
}
