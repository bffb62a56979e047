import { FileBytes } from './file-bytes.ts';
import { FileInode, FolderInode, LinkInode, type Inode } from './inode.ts';
import type { ProjectEntry, ProjectFiles } from './project-files.ts';

type NumberInode = (path: string) => number;

/**
 * Adds the project's directories and their ancestors to the tree. Timestamps and permissions are
 * normalized, because the real ones differ between checkouts. For the same reason, an inode number
 * depends neither on the project's location nor on the other files in it.
 */
export function mountProject(
  root: FolderInode,
  project: ProjectFiles,
  numberInode: NumberInode,
): void {
  const nowUs = root.times.bornUs;
  const numberBelow: NumberInode = (file) => numberInode(project.paths?.toSimulated(file) ?? file);
  for (const path of project.folders) {
    const names = path.split('/').filter((name) => name !== '');
    let folder = root;
    for (const [depth, name] of names.entries()) {
      const existing = folder.entries.get(name);
      if (existing?.kind === 'folder') {
        folder = existing;
        continue;
      }
      const levelsAbove = names.length - 1 - depth;
      const load = levelsAbove === 0 ? createLoader(project, path, numberBelow) : null;
      const number = numberBelow(path + '/..'.repeat(levelsAbove));
      const created = new FolderInode(number, 0o755, nowUs, folder, load);
      created.links = 2;
      folder.entries.set(name, created);
      folder.links += 1;
      folder = created;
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

function createLoader(
  project: ProjectFiles,
  path: string,
  numberInode: NumberInode,
): (folder: FolderInode) => Map<string, Inode> {
  return (folder) => {
    const entries = new ObservedEntries(project, path);
    for (const entry of project.entriesOf(path)) {
      const inode = createInode(project, `${path}/${entry.name}`, entry, folder, numberInode);
      if (inode.kind === 'folder') folder.links += 1;
      entries.set(entry.name, inode);
    }
    return entries;
  };
}

function createInode(
  project: ProjectFiles,
  path: string,
  { kind }: ProjectEntry,
  folder: FolderInode,
  numberInode: NumberInode,
): Inode {
  const nowUs = folder.times.bornUs;
  if (kind === 'folder') {
    const load = createLoader(project, path, numberInode);
    const created = new FolderInode(numberInode(path), 0o755, nowUs, folder, load);
    created.links = 2;
    return created;
  }
  const file = (): FileInode => {
    const { sizeBytes, isExecutable } = project.statOf(path);
    const bytes = new FileBytes(sizeBytes, () => project.read(path));
    return new FileInode(numberInode(path), isExecutable ? 0o755 : 0o644, nowUs, bytes);
  };
  const created =
    kind === 'link' ? new LinkInode(numberInode(path), project.targetOf(path), nowUs) : file();
  created.links = 1;
  return created;
}
