import { FileBytes } from './file-bytes.ts';
import { FileInode, FolderInode, LinkInode, type Inode } from './inode.ts';
import type { ProjectEntry, ProjectFiles } from './project-files.ts';

type NextInode = () => number;

/**
 * Adds the project's directories and their ancestors to the tree. Timestamps and permissions are
 * normalized, because the real ones differ between checkouts.
 */
export function projectFolders(
  root: FolderInode,
  project: ProjectFiles,
  nextInode: NextInode,
): void {
  const nowUs = root.times.bornUs;
  for (const path of project.folders) {
    const names = path.split('/').filter((name) => name !== '');
    let folder = root;
    for (const [depth, name] of names.entries()) {
      const there = folder.entries.get(name);
      if (there?.kind === 'folder') {
        folder = there;
        continue;
      }
      const isOwn = depth === names.length - 1;
      const load = isOwn ? loader(project, path, nextInode) : null;
      const made = new FolderInode(nextInode(), 0o755, nowUs, folder, load);
      made.links = 2;
      folder.entries.set(name, made);
      folder.links += 1;
      folder = made;
    }
  }
}

/**
 * A directory is loaded whole, but a run depends only on the names that it uses. This reports which
 * ones.
 */
class ObservedEntries extends Map<string, Inode> {
  readonly #project: ProjectFiles;
  readonly #path: string;

  constructor(project: ProjectFiles, path: string) {
    super();
    this.#project = project;
    this.#path = path;
  }

  override get(name: string): Inode | undefined {
    this.#project.onLookup?.(`${this.#path}/${name}`);
    return super.get(name);
  }

  /**
   * `readdir` calls `keys()`. The simulator's own traversals iterate over the map instead, and are
   * not reported.
   */
  override keys(): MapIterator<string> {
    this.#project.onListing?.(this.#path);
    return super.keys();
  }
}

function loader(
  project: ProjectFiles,
  path: string,
  nextInode: NextInode,
): (folder: FolderInode) => Map<string, Inode> {
  return (folder) => {
    const entries = new ObservedEntries(project, path);
    for (const entry of project.entriesOf(path)) {
      const inode = inodeOf(project, `${path}/${entry.name}`, entry, folder, nextInode);
      if (inode.kind === 'folder') folder.links += 1;
      entries.set(entry.name, inode);
    }
    return entries;
  };
}

function inodeOf(
  project: ProjectFiles,
  path: string,
  { kind }: ProjectEntry,
  folder: FolderInode,
  nextInode: NextInode,
): Inode {
  const nowUs = folder.times.bornUs;
  if (kind === 'folder') {
    const load = loader(project, path, nextInode);
    const made = new FolderInode(nextInode(), 0o755, nowUs, folder, load);
    made.links = 2;
    return made;
  }
  const file = (): FileInode => {
    const { sizeBytes, isExecutable } = project.statOf(path);
    const bytes = new FileBytes(sizeBytes, () => project.read(path));
    return new FileInode(nextInode(), isExecutable ? 0o755 : 0o644, nowUs, bytes);
  };
  const made = kind === 'link' ? new LinkInode(nextInode(), project.targetOf(path), nowUs) : file();
  made.links = 1;
  return made;
}
