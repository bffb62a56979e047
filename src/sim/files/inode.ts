import { FileBytes } from './file-bytes.ts';

interface Times {
  accessedUs: number;
  modifiedUs: number;
  changedUs: number;
  readonly bornUs: number;
}

/** What files, folders and symbolic links have in common. */
abstract class InodeBase {
  /** How many names lead here; for a folder also its own `.` and the `..` of those within. */
  links = 0;
  readonly number: number;
  /** The permission bits alone. */
  mode: number;
  uid = 0;
  gid = 0;
  readonly times: Times;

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
  /** Where `..` leads; the root's is itself, and a removed folder keeps its last. */
  parent: FolderInode;
  #entries: Map<string, Inode> | null = null;
  readonly #load: ((folder: FolderInode) => Map<string, Inode>) | null;

  /** `load`: of a folder of the project, which is read when somebody looks into it. */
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

  /** Null: nobody has looked into it. */
  get known(): ReadonlyMap<string, Inode> | null {
    return this.#entries;
  }

  /** Without what was found or made in it: a folder that nobody looked into will be read anew. */
  emptyCopy(parent: FolderInode | null): FolderInode {
    const load = this.#entries === null ? this.#load : null;
    return new FolderInode(this.number, this.mode, this.times.bornUs, parent, load);
  }
}

export type Inode = FileInode | FolderInode | LinkInode;
