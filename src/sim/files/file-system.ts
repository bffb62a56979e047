// Overview: An in-memory POSIX file system with the crash behavior of ext4 and XFS. This file implements
// the operations, `journal.ts` keeps an undo log of metadata changes, and `file-bytes.ts` keeps one
// of unsynced pages. A power loss rolls back a random part of both. `machine-files.ts` connects the
// file system to a node's disk and events, and `project-tree.ts` lazily overlays the user's real
// project files.

import { hashWithSeed } from '../../util/index.ts';
import type { FileBytes, PowerLossOptions } from './file-bytes.ts';
import { FileError } from './file-error.ts';
import { FileInode, FolderInode, LinkInode, type Inode, type SyncScope } from './inode.ts';
import { Journal, type JournalEntry } from './journal.ts';
import type { Mount, MountTable } from './mount-table.ts';
import { OpenFile, type OpenFlags } from './open-file.ts';
import { getAbsolutePath, resolvePath, type LastLink, type PathLocation } from './path-walk.ts';
import type { ProjectFiles } from './project-files.ts';
import { mountProject } from './project-tree.ts';
import { areEqual, measureTreeBytes, copyTree } from './tree.ts';
import { Watches } from './watches.ts';

export interface FileSystemOptions {
  /** The size of the disk. Writes beyond it fail with ENOSPC. */
  readonly capacityBytes: number;
  /**
   * Models the ext4 mount option `auto_da_alloc`: when a file is renamed over another, its data
   * reaches the disk before the rename does. Many programs rely on this, but most other file
   * systems do not guarantee it.
   */
  readonly autoDaAlloc: boolean;
  readonly project: ProjectFiles;
}

/** Returns a time in microseconds. */
type Clock = () => number;

/** The interval between background write-back checks. */
const SWEEP_US = 5_000_000;
/** Linux stamps files with the time of its last tick, at 250 Hz. */
const TICK_US = 4_000;
const DAY_US = 86_400_000_000;

/** The writes and journal entries that a sync covers, as of its start. */
export interface FileSync {
  readonly file: FileBytes | null;
  readonly sealed: object | null;
  readonly journal: number;
}

/**
 * The file system of one machine, with POSIX semantics. It can lose what ext4 or XFS of Linux 6.1
 * can lose with its default options. All paths are absolute.
 *
 * Writes are immediately visible to all readers, and survive a process kill. After a power loss:
 *
 * - Everything that a completed `fsync` covered survives: the file's data, and the journal up to the
 *   last change of that file or directory. For `fdatasync`, only its creation and its size count.
 *   Metadata older than 30 s and data older than 35 s survive without a sync.
 * - A random prefix of the newer metadata changes survives, because they are written atomically and
 *   in order.
 * - A random prefix of appended data survives, independently of metadata, because of delayed
 *   allocation. A new file that was renamed over an old one may therefore be empty (see
 *   {@link FileSystemOptions.autoDaAlloc}).
 * - The size of a file may be ahead of that data, and the rest then has zeros.
 * - Each overwritten page survives or not, independently of the others.
 *
 * Source: Linux, Documentation/admin-guide/ext4.rst (`data=ordered`, `commit`, `delalloc`,
 * `auto_da_alloc`), fs/ext4/fsync.c, and `xfs_file_fsync` and `xfs_dir_fsync` in fs/xfs/xfs_file.c.
 */
export class FileSystem {
  readonly watches = new Watches();
  readonly options: FileSystemOptions;
  root: FolderInode;
  usedBytes = 0;
  /** Whether any directory entry has been created. Until then, only the project's files exist. */
  hasCreatedEntries = false;
  /** Called when an operation needs more space. If it returns true, that fails with ENOSPC. */
  isFull: () => boolean = () => false;
  /** Restores the mounts after the tree has been replaced. */
  onNewTree: (() => void) | null = null;
  /** The project path behind each bind mount that may contain modules, by mount point. */
  readonly moduleSources = new Map<string, string>();
  readonly #mounts: MountTable = new Map();
  readonly #nowUs: Clock;
  /** The true time, which determines the age of dirty pages even if the wall clock jumps. */
  readonly #ageUs: Clock;
  readonly #journal = new Journal();
  /** The length of the journal at the last change of each inode that a sync must cover. */
  readonly #changedThrough = {
    all: new WeakMap<Inode, number>(),
    data: new WeakMap<Inode, number>(),
  };
  /** Files that may have unsynced data, in the order of their first write. */
  readonly #dirty = new Set<FileInode>();
  #sweptUs = 0;
  #inodes = 1;
  #skippedInodes = 0;

  constructor(
    options: FileSystemOptions,
    clocks: { readonly wallUs: Clock; readonly trueUs: Clock },
  ) {
    this.options = options;
    this.#nowUs = clocks.wallUs;
    this.#ageUs = clocks.trueUs;
    this.root = this.#newRoot();
  }

  // Path lookup.

  find(path: string, last: LastLink = 'target'): PathLocation {
    const location = resolvePath(this.root, path, last, this.#mounts);
    this.#acquire(location, location.inode);
    return location;
  }

  inodeOf(path: string, last: LastLink = 'target'): Inode {
    const { inode } = this.find(path, last);
    if (inode === undefined) throw new FileError('ENOENT');
    return inode;
  }

  // Shared volumes.

  /** Covers the existing inode at `path` with a file or directory of a volume. */
  mount(path: string, source: Pick<Mount, 'volume' | 'root' | 'isReadOnly'>): void {
    const { folder: parent, name, inode, mount } = this.find(path);
    const covered = parent.entries.get(name)!;
    const outer = inode === covered ? mount : mount!.outer;
    const realPath = `${getAbsolutePath(parent, outer)!}/${name}`.replace('//', '/');
    this.#mounts.set(covered, { ...source, path: realPath, parent, outer });
    for (const other of source.volume.users) {
      if (other === this) continue;
      other.watches.peers.add(this.watches);
      this.watches.peers.add(other.watches);
    }
    source.volume.users.add(this);
  }

  /**
   * Makes another machine's changes to a volume durable before this one sees them, as the recall of
   * an NFS delegation does. A power loss therefore never reverts what another machine has seen.
   */
  #acquire({ mount }: Pick<PathLocation, 'mount'>, inode: Inode | undefined): void {
    if (mount === undefined) return;
    const { volume } = mount;
    const { lastUser } = volume;
    if (lastUser !== null && lastUser !== this)
      lastUser.#journal.commit(lastUser.#journal.written());
    volume.lastUser = this;
    if (inode?.kind !== 'file') return;
    for (const other of volume.users)
      if (other !== this && other.#dirty.delete(inode)) inode.bytes.markDurable(inode.bytes.seal());
  }

  // File I/O.

  open(path: string, flags: OpenFlags, mode: number): OpenFile {
    const follows = flags.followsLink && !(flags.creates && flags.isExclusive);
    if (flags.creates && path.endsWith('/') && this.find(path, 'name').name !== '')
      throw new FileError('EISDIR');
    const location = this.find(path, follows ? 'target' : 'link');
    let { inode } = location;
    if (inode === undefined) {
      if (!flags.creates) throw new FileError('ENOENT');
      inode = new FileInode(this.nextInode(), mode, this.#nowUs());
      this.#link(location, inode);
      this.#markChanged('data', inode);
    } else {
      if (flags.creates && flags.isExclusive) throw new FileError('EEXIST');
      if (inode.kind === 'link') throw new FileError('ELOOP');
      if (inode.kind === 'folder' && (flags.writes || flags.creates)) throw new FileError('EISDIR');
      if (inode.kind !== 'folder' && flags.isFolder) throw new FileError('ENOTDIR');
      if (flags.writes) beginChange(location);
      if (flags.truncates && inode.kind === 'file' && flags.writes) this.resize(inode, 0, location);
    }
    return new OpenFile(inode, flags, location);
  }

  /**
   * Reads at `position`, or at the file offset if it is null. The returned view is valid until the
   * next write.
   */
  read(open: OpenFile, length: number, position: number | null): Uint8Array {
    if (!open.flags.reads) throw new FileError('EBADF');
    const { inode } = open;
    if (inode.kind !== 'file') throw new FileError('EISDIR');
    this.#acquire(open.location, inode);
    const from = position ?? open.position;
    const bytes = from < inode.bytes.size ? inode.bytes.read(from, from + length) : EMPTY;
    if (position === null) open.position += bytes.length;
    this.#onAccess(inode);
    return bytes;
  }

  write(open: OpenFile, bytes: Uint8Array, position: number | null): number {
    const { inode, flags } = open;
    if (!flags.writes || inode.kind !== 'file') throw new FileError('EBADF');
    this.#acquire(open.location, inode);
    const from = flags.appends ? inode.bytes.size : (position ?? open.position);
    if (bytes.length > 0 && from + bytes.length > inode.bytes.size && this.isFull())
      throw new FileError('ENOSPC');
    this.#allocate(from + bytes.length - inode.bytes.size);
    inode.bytes.write(bytes, from, this.#ageUs());
    if (position === null || flags.appends) open.position = from + bytes.length;
    if (bytes.length > 0) this.#onWrite(inode, open.location);
    return bytes.length;
  }

  resize(inode: Inode, size: number, location: PathLocation): void {
    if (inode.kind === 'folder') throw new FileError('EISDIR');
    if (inode.kind === 'link') throw new FileError('EINVAL');
    this.#acquire(location, inode);
    const before = inode.bytes.size;
    if (size !== before) {
      this.#allocate(size - before);
      inode.bytes.resize(size, this.#ageUs(), () => this.#record(() => undefined));
      this.#markChanged('data', inode);
    }
    this.#onWrite(inode, location);
  }

  /**
   * As with the default mount option `relatime`: only the first read after a change, or after a
   * day, is recorded.
   */
  #onAccess({ times }: Inode): void {
    const nowUs = this.#nowUs();
    const { accessedUs, modifiedUs, changedUs } = times;
    if (accessedUs <= Math.max(modifiedUs, changedUs, nowUs - DAY_US)) times.accessedUs = nowUs;
  }

  #onWrite(inode: FileInode, location: PathLocation): void {
    const nowUs = this.#nowUs();
    if (Math.floor(nowUs / TICK_US) !== Math.floor(inode.times.modifiedUs / TICK_US))
      this.#markChanged('all', inode);
    inode.times.modifiedUs = inode.times.changedUs = nowUs;
    this.#dirty.add(inode);
    this.#sweep();
    this.watches.changed('change', location, inode);
  }

  #allocate(bytes: number): void {
    if (bytes > 0 && this.usedBytes + bytes > this.options.capacityBytes)
      throw new FileError('ENOSPC');
    this.usedBytes += bytes;
  }

  // Directory operations.

  makeFolder(path: string, mode: number): void {
    const location = this.find(path, 'name');
    if (location.inode !== undefined) throw new FileError('EEXIST');
    if (this.isFull()) throw new FileError('ENOSPC');
    const folder = new FolderInode(this.nextInode(), mode, this.#nowUs(), location.folder);
    this.#link(location, folder);
  }

  makeLink(target: string, path: string): void {
    if (target === '') throw new FileError('ENOENT');
    const location = this.find(path, 'name');
    if (location.inode !== undefined) throw new FileError('EEXIST');
    if (location.namesFolder) throw new FileError('ENOENT');
    this.#link(location, new LinkInode(this.nextInode(), target, this.#nowUs()));
  }

  /** Creates a hard link. */
  makeHardLink(from: string, to: string): void {
    const inode = this.inodeOf(from, 'link');
    const location = this.find(to, 'name');
    if (location.inode !== undefined) throw new FileError('EEXIST');
    if (this.find(from, 'link').mount !== location.mount) throw new FileError('EXDEV');
    if (inode.kind === 'folder') throw new FileError('EPERM');
    if (location.namesFolder) throw new FileError('ENOENT');
    inode.times.changedUs = this.#nowUs();
    this.#link(location, inode);
  }

  removeFolder(path: string): void {
    const location = this.find(path, 'name');
    const { inode } = location;
    if (inode === undefined) throw new FileError('ENOENT');
    if (inode.kind !== 'folder') throw new FileError('ENOTDIR');
    if (location.name === '') throw new FileError(/\/\.$/.test(path) ? 'EINVAL' : 'ENOTEMPTY');
    beginRemoval(location);
    if (inode.entries.size > 0) throw new FileError('ENOTEMPTY');
    this.#unlink(location, inode);
  }

  removeFile(path: string): void {
    const location = this.find(path, 'name');
    const { inode } = location;
    if (inode === undefined) throw new FileError('ENOENT');
    if (inode.kind === 'folder') throw new FileError('EISDIR');
    if (location.namesFolder) throw new FileError('ENOTDIR');
    beginRemoval(location);
    this.#unlink(location, inode);
  }

  rename(from: string, to: string): void {
    const [source, target] = [this.find(from, 'name'), this.find(to, 'name')];
    const { inode } = source;
    if (inode === undefined) throw new FileError('ENOENT');
    if (source.name === '') throw new FileError('EINVAL');
    beginRemoval(source);
    beginRemoval(target);
    if (source.mount !== target.mount) throw new FileError('EXDEV');
    const replaced = target.inode;
    if (inode.kind === 'folder') {
      for (let at = target.folder; ; at = at.parent) {
        if (at === inode) throw new FileError('EINVAL');
        if (at.parent === at) break;
      }
      if (replaced !== undefined && replaced.kind !== 'folder') throw new FileError('ENOTDIR');
    } else if (source.namesFolder || target.namesFolder) throw new FileError('ENOTDIR');
    else if (replaced?.kind === 'folder') throw new FileError('EISDIR');
    if (replaced === inode) return;
    if (replaced?.kind === 'folder' && (replaced.entries.size > 0 || target.name === ''))
      throw new FileError('ENOTEMPTY');
    const file = inode.kind === 'file' && replaced !== undefined ? inode.bytes : null;
    const sealed = this.options.autoDaAlloc && file !== null ? file.seal() : null;
    this.#record(
      () => {
        this.#set(target, inode, replaced);
        this.#set(source, undefined, inode);
      },
      sealed === null
        ? null
        : () => {
            file!.markDurable(sealed);
          },
    );
    this.#set(source, inode, undefined);
    this.#set(target, replaced, inode);
    this.#touch(source.folder);
    this.#touch(target.folder);
    this.#markChanged('all', inode);
    inode.times.changedUs = this.#nowUs();
    this.#freeIfUnlinked(replaced);
    this.watches.changed('rename', source, inode);
    this.watches.changed('rename', target, null);
    if (replaced !== undefined) this.watches.linksChanged(replaced);
  }

  #link(location: PathLocation, inode: Inode): void {
    beginChange(location);
    // The parent directory may have been removed while it was a process's working directory.
    if (location.folder.links === 0) throw new FileError('ENOENT');
    this.#record(() => {
      this.#set(location, inode, undefined);
    });
    this.#set(location, undefined, inode);
    this.#touch(location.folder);
    this.#markChanged(inode.kind === 'folder' ? 'data' : 'all', inode);
    this.watches.linksChanged(inode);
    this.watches.changed('rename', location, null);
  }

  #unlink(location: PathLocation, inode: Inode): void {
    this.#record(() => {
      this.#set(location, undefined, inode);
    });
    this.#set(location, inode, undefined);
    this.#touch(location.folder);
    this.#markChanged('all', inode);
    inode.times.changedUs = this.#nowUs();
    this.#freeIfUnlinked(inode);
    this.watches.linksChanged(inode);
    this.watches.changed('rename', location, null);
  }

  /** Changes a directory entry from `before` to `after`, and updates the link counts. */
  #set(
    { folder, name, mount }: PathLocation,
    before: Inode | undefined,
    after: Inode | undefined,
  ): void {
    if (before !== undefined) before.lastEntry = { folder, name };
    if (after !== undefined) after.lastEntry = { folder, name };
    if (before?.kind === 'folder') {
      before.links -= 2;
      folder.links -= 1;
    } else if (before !== undefined) before.links -= 1;
    if (after === undefined) {
      folder.entries.delete(name);
      return;
    }
    this.hasCreatedEntries = true;
    for (const other of mount?.volume.users ?? []) other.hasCreatedEntries = true;
    folder.entries.set(name, after);
    if (after.kind === 'folder') {
      after.links += 2;
      folder.links += 1;
      after.parent = folder;
    } else after.links += 1;
  }

  #freeIfUnlinked(inode: Inode | undefined): void {
    if (inode?.kind === 'file' && inode.links === 0) this.usedBytes -= inode.bytes.size;
  }

  #touch(folder: FolderInode): void {
    folder.times.modifiedUs = folder.times.changedUs = this.#nowUs();
    this.#markChanged('data', folder);
  }

  /** Call this after the change is in the journal. A sync of `scope` or a wider one then commits it. */
  #markChanged(scope: SyncScope, inode: Inode): void {
    const written = this.#journal.written();
    this.#changedThrough.all.set(inode, written);
    if (scope === 'data') this.#changedThrough.data.set(inode, written);
  }

  // File attributes.

  change(
    inode: Inode,
    to: { readonly mode?: number; readonly uid?: number; readonly gid?: number },
    location: Pick<PathLocation, 'folder' | 'name' | 'mount'>,
  ): void {
    beginChange(location);
    const { mode, uid, gid } = inode;
    this.#record(() => {
      Object.assign(inode, { mode, uid, gid });
    });
    this.#markChanged('all', inode);
    Object.assign(inode, to);
    inode.times.changedUs = this.#nowUs();
    this.watches.changed('change', location, inode);
  }

  setTimes(
    inode: Inode,
    accessedUs: number,
    modifiedUs: number,
    location: Pick<PathLocation, 'folder' | 'name' | 'mount'>,
  ): void {
    beginChange(location);
    const before = { ...inode.times };
    this.#record(() => {
      Object.assign(inode.times, before);
    });
    this.#markChanged('all', inode);
    Object.assign(inode.times, { accessedUs, modifiedUs, changedUs: this.#nowUs() });
    this.watches.changed('change', location, inode);
  }

  // Durability and disk faults.

  beginSync(inode: Inode, scope: SyncScope = 'all'): FileSync {
    const file = inode.kind === 'file' ? inode.bytes : null;
    // With delayed allocation, the sync itself journals the new size.
    if (file?.hasUnsyncedGrowth === true) this.#markChanged('data', inode);
    const journal = this.#changedThrough[scope].get(inode) ?? 0;
    return { file, sealed: file?.seal() ?? null, journal };
  }

  /**
   * Completes a sync. If it fails, the file's data is never written, but the journal still commits
   * later.
   */
  endSync({ file, sealed, journal }: FileSync, fails: boolean): void {
    if (fails) {
      file?.fail(sealed);
      return;
    }
    this.#journal.commit(journal);
    file?.markDurable(sealed);
  }

  /**
   * Applies a power loss, and returns the number of metadata changes, pages and appended pieces
   * that were lost.
   */
  losePower(options: PowerLossOptions): number {
    const ageUs = this.#ageUs();
    let lost = this.#journal.losePower(ageUs, options.stream);
    for (const { bytes } of this.#dirty) {
      bytes.writeBack(ageUs);
      lost += bytes.losePower(options);
    }
    this.#resetAfterReboot();
    return lost;
  }

  /** Replaces the disk with one that holds only the project's files. */
  wipe(): void {
    this.replaceBy(this.#newRoot());
  }

  /** Returns a deep copy of the tree as processes see it, including unsynced changes. */
  copy(): FolderInode {
    return copyTree(this.root, null);
  }

  replaceBy(root: FolderInode): void {
    this.root = copyTree(root, null);
    this.hasCreatedEntries = true;
    this.#journal.clear();
    this.#resetAfterReboot();
    this.#mounts.clear();
    this.onNewTree?.();
  }

  equals(root: FolderInode): boolean {
    return areEqual(this.root, root);
  }

  #resetAfterReboot(): void {
    this.#dirty.clear();
    this.watches.clear();
    this.usedBytes = measureTreeBytes(this.root);
  }

  #record(undo: () => void, onCommit: (() => void) | null = null): JournalEntry {
    return this.#journal.add(this.#ageUs(), undo, onCommit);
  }

  /** Writes back old journal entries and pages, as Linux does in the background. */
  #sweep(): void {
    const ageUs = this.#ageUs();
    if (ageUs < this.#sweptUs + SWEEP_US) return;
    this.#sweptUs = ageUs;
    this.#journal.commitOld(ageUs);
    for (const inode of this.#dirty) {
      inode.bytes.writeBack(ageUs);
      if (inode.bytes.isClean) this.#dirty.delete(inode);
    }
  }

  skipInodes(count: number): void {
    this.#inodes += count;
    this.#skippedInodes += count;
  }

  nextInode(): number {
    this.#inodes += 1;
    return this.#inodes;
  }

  /** A 48-bit hash, above the numbers of created files and different in each range. */
  #numberProjectInode(path: string): number {
    const high = 1 + (hashWithSeed(path, this.#skippedInodes + 1) % 0xffff);
    return high * 2 ** 32 + hashWithSeed(path, this.#skippedInodes);
  }

  #newRoot(): FolderInode {
    const { project } = this.options;
    const root = new FolderInode(this.nextInode(), 0o755, this.#nowUs(), null);
    root.links = 2;
    for (const [name, mode] of SYSTEM_FOLDERS) {
      const folder = new FolderInode(this.nextInode(), mode, this.#nowUs(), root);
      if (project.folders.includes(`/${name}`)) continue;
      folder.links = 2;
      root.entries.set(name, folder);
      root.links += 1;
    }
    mountProject(root, project, (path) => this.#numberProjectInode(path));
    return root;
  }
}

/** The temporary folder and the home folder, which programs expect to exist. */
const SYSTEM_FOLDERS = [
  ['tmp', 0o1777],
  ['root', 0o700],
] as const;

/** Call this before every change. */
function beginChange({ mount }: Pick<PathLocation, 'mount'>): void {
  if (mount === undefined) return;
  if (mount.isReadOnly) throw new FileError('EROFS');
  mount.volume.isChanged = true;
}

function beginRemoval(location: PathLocation): void {
  if (location.mount !== undefined && location.mount.root === location.inode)
    throw new FileError('EBUSY');
  beginChange(location);
}

const EMPTY = new Uint8Array(0);
