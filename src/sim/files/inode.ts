import { FileBytes } from './file-bytes.ts';

/** `data` is `fdatasync`, which leaves out the metadata that a read does not need. */
export type SyncScope = 'all' | 'data';

interface Times {
  accessedUs: number;
  modifiedUs: number;
  changedUs: number;
  readonly bornUs: number;
}

/** A name in a directory. */
export interface DirectoryEntry {
  readonly folder: FolderInode;
  readonly name: string;
}

/** The fields that files, directories and symbolic links share. */
abstract class InodeBase {
  /** The link count. For a directory, it includes its own `.` and the `..` of each subdirectory. */
  links = 0;
  readonly number: number;
  /** The permission bits, without the file type. */
  mode: number;
  uid = 0;
  gid = 0;
  readonly times: Times;
  /** The entry that was last added or removed for this inode. Only reports use it. */
  lastEntry: DirectoryEntry | null = null;

  constructor(number: number, mode: number, nowUs: number) {
    this.number = number;
    this.mode = mode;
    this.times = { accessedUs: nowUs, modifiedUs: nowUs, changedUs: nowUs, bornUs: nowUs };
  }
}

export class FileInode extends InodeBase {
  readonly kind = 'file';
  readonly bytes: FileBytes;

  constructor(number: number, mode: number, nowUs: number, bytes = new FileBytes()) {
    super(number, mode, nowUs);
    this.bytes = bytes;
  }
}

export class LinkInode extends InodeBase {
  readonly kind = 'link';
  readonly target: string;

  constructor(number: number, target: string, nowUs: number) {
    super(number, 0o777, nowUs);
    this.target = target;
  }
}

export class FolderInode extends InodeBase {
  readonly kind = 'folder';
  /**
   * The target of `..`. The root is its own parent, and a removed directory keeps its last parent.
   */
  parent: FolderInode;
  #entries: Map<string, Inode> | null = null;
  readonly #load: ((folder: FolderInode) => Map<string, Inode>) | null;

  /** `load` reads the entries of a project directory on first access. */
  constructor(
    number: number,
    mode: number,
    nowUs: number,
    parent: FolderInode | null,
    load: ((folder: FolderInode) => Map<string, Inode>) | null = null,
  ) {
    super(number, mode, nowUs);
    this.parent = parent ?? this;
    this.#load = load;
  }

  get entries(): Map<string, Inode> {
    this.#entries ??= this.#load?.(this) ?? new Map<string, Inode>();
    return this.#entries;
  }

  /** The entries, or null if they have not been accessed yet. */
  get loadedEntries(): ReadonlyMap<string, Inode> | null {
    return this.#entries;
  }

  /**
   * Returns a copy without entries. If the directory has not been loaded yet, the copy also loads
   * lazily.
   */
  emptyCopy(parent: FolderInode | null): FolderInode {
    const load = this.#entries === null ? this.#load : null;
    return new FolderInode(this.number, this.mode, this.times.bornUs, parent, load);
  }
}

export type Inode = FileInode | FolderInode | LinkInode;
