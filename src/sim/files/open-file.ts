import type { DirectoryEntry, FolderInode, Inode, SyncScope } from './inode.ts';
import type { PathLocation } from './path-walk.ts';

/** The decoded POSIX flags of an `open` call, such as `O_APPEND`. */
export interface OpenFlags {
  readonly reads: boolean;
  readonly writes: boolean;
  readonly appends: boolean;
  readonly creates: boolean;
  /** `O_EXCL`: together with `creates`, fails if the path exists. */
  readonly isExclusive: boolean;
  readonly truncates: boolean;
  readonly isFolder: boolean;
  readonly followsLink: boolean;
  /** `O_SYNC` or `O_DSYNC`: the sync that each write makes before it returns. */
  readonly syncs: SyncScope | null;
}

/**
 * An open file description, which file descriptors refer to. It keeps its inode alive after an
 * unlink.
 */
export class OpenFile {
  readonly inode: Inode;
  readonly flags: OpenFlags;
  /** The directory entry that was opened, for notifying watchers of that directory. */
  readonly location: PathLocation;
  position = 0;

  constructor(inode: Inode, flags: OpenFlags, location: PathLocation) {
    this.inode = inode;
    this.flags = flags;
    this.location = location;
  }

  /** Follows renames and hard links. A deleted file has the name that it had last. */
  findEntry(root: FolderInode): DirectoryEntry & { readonly isDeleted: boolean } {
    const { inode, location } = this;
    const isCurrent = ({ folder, name }: DirectoryEntry): boolean =>
      folder.entries.get(name) === inode;
    if (inode.lastEntry === null || isCurrent(location) || location.mount?.root === inode)
      return { folder: location.folder, name: location.name, isDeleted: false };
    const isDeleted = inode.links === 0;
    if (!isDeleted && !isCurrent(inode.lastEntry))
      inode.lastEntry = findLink(location.mount?.root ?? root, inode) ?? inode.lastEntry;
    return { ...inode.lastEntry, isDeleted };
  }
}

function findLink(folder: Inode, inode: Inode): DirectoryEntry | null {
  if (folder.kind !== 'folder') return null;
  for (const [name, child] of folder.loadedEntries ?? []) {
    const found = child === inode ? { folder, name } : findLink(child, inode);
    if (found !== null) return found;
  }
  return null;
}
