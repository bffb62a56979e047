import { FileInode, FolderInode, LinkInode, type Inode } from './inode.ts';

/**
 * Returns a deep copy of a directory. Hard links are preserved, and unloaded project directories
 * stay unloaded.
 */
export function copyTree(
  folder: FolderInode,
  parent: FolderInode | null,
  copies = new Map<Inode, Inode>(),
): FolderInode {
  const copy = folder.emptyCopy(parent);
  copyAttributes(folder, copy);
  for (const [name, inode] of folder.loadedEntries ?? []) {
    let child = copies.get(inode);
    if (child === undefined) {
      child = inode.kind === 'folder' ? copyTree(inode, copy, copies) : copyLeaf(inode);
      copies.set(inode, child);
    }
    copy.entries.set(name, child);
  }
  return copy;
}

/**
 * Makes a directory equal to one from another file system with the same project files. Project
 * directories that `source` has not loaded stay unloaded.
 */
export function overlayTree(
  target: FolderInode,
  source: FolderInode,
  nextInode: () => number,
  copies = new Map<Inode, Inode>(),
): void {
  const existing = new Map([...target.entries]);
  target.entries.clear();
  for (const [name, inode] of source.entries) {
    const old = existing.get(name);
    if (inode.kind !== 'folder') {
      copies.set(inode, copies.get(inode) ?? copyLeaf(inode, nextInode()));
      target.entries.set(name, copies.get(inode)!);
      continue;
    }
    const folder =
      old?.kind === 'folder' ? old : new FolderInode(nextInode(), 0, inode.times.bornUs, target);
    // A directory that is new here was created or moved, so its own entries are needed.
    const isUntouched = folder === old && inode.loadedEntries === null;
    if (isUntouched) copyAttributes(inode, folder);
    else overlayTree(folder, inode, nextInode, copies);
    folder.mode = inode.mode;
    target.entries.set(name, folder);
  }
  copyAttributes(source, target);
}

function copyLeaf(inode: FileInode | LinkInode, number = inode.number): Inode {
  const { mode, times } = inode;
  const copy =
    inode.kind === 'file'
      ? new FileInode(number, mode, times.bornUs, inode.bytes.copy())
      : new LinkInode(number, inode.target, times.bornUs);
  copyAttributes(inode, copy);
  return copy;
}

function copyAttributes(from: Inode, to: Inode): void {
  const { links, uid, gid, times } = from;
  Object.assign(to, { links, uid, gid });
  Object.assign(to.times, times);
}

/**
 * Whether two trees have the same contents and permissions. Two unloaded project directories count
 * as equal.
 */
export function areEqual(one: Inode, other: Inode): boolean {
  if (one.mode !== other.mode) return false;
  if (one.kind === 'file') return other.kind === 'file' && one.bytes.equals(other.bytes);
  if (one.kind === 'link') return other.kind === 'link' && one.target === other.target;
  if (other.kind !== 'folder') return false;
  if (one.loadedEntries === null && other.loadedEntries === null) return true;
  return (
    one.entries.size === other.entries.size &&
    [...one.entries].every(([name, inode]) => {
      const counterpart = other.entries.get(name);
      return counterpart !== undefined && areEqual(inode, counterpart);
    })
  );
}

/** Returns the total size of the files in all loaded directories. */
export function measureTreeBytes(folder: FolderInode, counted = new Set<Inode>()): number {
  let bytes = 0;
  for (const inode of folder.loadedEntries?.values() ?? []) {
    if (counted.has(inode)) continue;
    counted.add(inode);
    if (inode.kind === 'file') bytes += inode.bytes.size;
    else if (inode.kind === 'folder') bytes += measureTreeBytes(inode, counted);
  }
  return bytes;
}
