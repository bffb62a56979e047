import type { FolderInode, Inode } from './inode.ts';
import type { PathLocation } from './path-walk.ts';

/**
 * The event type of `fs.watch`: `rename` if an entry was added or removed, and `change` if its
 * content or attributes changed.
 */
export type WatchEventType = 'rename' | 'change';

export interface Watch {
  readonly inode: Inode;
  /** Whether subdirectories are watched too. */
  readonly isRecursive: boolean;
  /**
   * Reports a change. `name` is relative to the watched directory, and empty for the watched inode
   * itself.
   */
  notify(change: WatchEventType, name: string): void;
}

/** The file watchers of one machine, modeled on inotify. */
export class Watches {
  readonly #watches = new Set<Watch>();
  /** The watchers of the machines that share a volume with this one. */
  readonly peers = new Set<Watches>();

  #listAll(): Watch[] {
    return [this, ...this.peers].flatMap((machine) => [...machine.#watches]);
  }

  add(watch: Watch): () => void {
    this.#watches.add(watch);
    return () => {
      this.#watches.delete(watch);
    };
  }

  clear(): void {
    this.#watches.clear();
  }

  /** Reports a change of an inode's link count. Only watchers of the inode itself see this. */
  linksChanged(inode: Inode): void {
    for (const watch of this.#listAll()) {
      if (watch.inode !== inode) continue;
      if (inode.kind !== 'folder') watch.notify('change', '');
      if (inode.links > 0) continue;
      // inotify reports IN_DELETE_SELF and then IN_IGNORED.
      watch.notify('rename', '');
      watch.notify('rename', '');
    }
  }

  /**
   * Reports a change of a directory entry. Watchers of the inode itself are notified only if
   * `inode` is not null.
   */
  changed(
    kind: WatchEventType,
    { folder, name }: Pick<PathLocation, 'folder' | 'name'>,
    inode: Inode | null,
  ): void {
    // libuv reports every event that has IN_ISDIR as a rename.
    const change = inode?.kind === 'folder' ? 'rename' : kind;
    for (const watch of this.#listAll())
      if (watch.inode === inode) watch.notify(change, '');
      else if (watch.inode === folder) watch.notify(change, name);
      else if (watch.isRecursive && watch.inode.kind === 'folder') {
        const between = getRelativeNames(watch.inode, folder);
        if (between !== null) watch.notify(change, [...between, name].join('/'));
      }
  }
}

function getRelativeNames(above: FolderInode, folder: FolderInode): string[] | null {
  const names: string[] = [];
  for (let at = folder; at !== above; at = at.parent) {
    if (at.parent === at) return null;
    const entry = [...at.parent.entries].find(([, inode]) => inode === at);
    if (entry === undefined) return null;
    names.push(entry[0]);
  }
  return names.reverse();
}
