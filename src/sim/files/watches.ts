import type { FolderInode, Inode } from './inode.ts';
import type { Place } from './path-walk.ts';

/** As inotify tells it: `rename` that a name came or went, `change` that what it names is another. */
export type FileChange = 'rename' | 'change';

export interface Watch {
  readonly inode: Inode;
  /** Also what lies deeper. */
  readonly isRecursive: boolean;
  /** `name` is relative to the watched folder; empty for the watched file or folder itself. */
  tell(change: FileChange, name: string): void;
}

/** Who wants to hear of changes on one machine. */
export class Watches {
  readonly #watches = new Set<Watch>();

  add(watch: Watch): () => void {
    this.#watches.add(watch);
    return () => {
      this.#watches.delete(watch);
    };
  }

  clear(): void {
    this.#watches.clear();
  }

  /** The file has a new name or has lost one. Only watchers of the file itself see that. */
  linksChanged(inode: Inode): void {
    for (const watch of [...this.#watches]) {
      if (watch.inode !== inode) continue;
      if (inode.kind !== 'folder') watch.tell('change', '');
      if (inode.links > 0) continue;
      // IN_DELETE_SELF, then IN_IGNORED.
      watch.tell('rename', '');
      watch.tell('rename', '');
    }
  }

  /** A name came or went, or the contents or attributes changed. Watchers of `what` itself are skipped if it is null. */
  changed(
    kind: FileChange,
    { folder, name }: Pick<Place, 'folder' | 'name'>,
    what: Inode | null,
  ): void {
    // libuv reports every event that has IN_ISDIR as a rename.
    const change = what?.kind === 'folder' ? 'rename' : kind;
    for (const watch of [...this.#watches])
      if (watch.inode === what) watch.tell(change, '');
      else if (watch.inode === folder) watch.tell(change, name);
      else if (watch.isRecursive && watch.inode.kind === 'folder') {
        const between = namesBetween(watch.inode, folder);
        if (between !== null) watch.tell(change, [...between, name].join('/'));
      }
  }
}

function namesBetween(above: FolderInode, folder: FolderInode): string[] | null {
  const names: string[] = [];
  for (let at = folder; at !== above; at = at.parent) {
    if (at.parent === at) return null;
    const entry = [...at.parent.entries].find(([, inode]) => inode === at);
    if (entry === undefined) return null;
    names.push(entry[0]);
  }
  return names.reverse();
}
