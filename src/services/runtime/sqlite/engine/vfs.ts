// SQLite's interface to the operating system. It makes the same system calls as SQLite's `unix`
// VFS, so that a crash leaves the same files. See https://sqlite.org/vfs.html.

import { constants } from 'node:fs';
import { posix } from 'node:path';

import { SystemCalls } from '../../../node-internals/index.ts';
import type { FileInode } from '../../../../sim/index.ts';
import { getOrCreate } from '../../../../util/index.ts';
import type { SqliteDeps } from '../deps.ts';
import { OPEN } from './c-api.ts';
import { Engine } from './engine.ts';
import { FileLock, type LockOwner } from './locks.ts';
import { BUSY, CANTOPEN, FULL, IOERR, NOTFOUND, OK } from './result-codes.ts';
import type { DatabaseFile, RunDatabases } from './run-databases.ts';
import { WalIndex } from './wal-index.ts';

interface VfsHost {
  readonly context: Pick<SqliteDeps['context'], 'env' | 'files'>;
  readonly boundary: Pick<SqliteDeps['boundary'], 'reject'>;
  readonly clocks: Pick<SqliteDeps['clocks'], 'nowMs' | 'wait'>;
  readonly process: () => Pick<NodeJS.Process, 'cwd'>;
}

interface VfsFile {
  readonly address: number;
  readonly path: string;
  readonly descriptor: number;
  readonly inode: FileInode;
  readonly lock: FileLock;
  /** Null for a journal or a temporary file. */
  readonly database: DatabaseFile | null;
  /** The first sync of a new journal also makes its directory entry durable. */
  needsFolderSync: boolean;
}

const JOURNALS = OPEN.MAIN_JOURNAL | OPEN.SUPER_JOURNAL | OPEN.WAL;
const FILE_CONTROL_HAS_MOVED = 20;
const FILE_CONTROL_COMMIT_PHASETWO = 22;
const POWERSAFE_OVERWRITE = 0x1000;
const SECTOR_BYTES = 4_096;
const MAX_PATH_BYTES = 4_096;
const UNIX_EPOCH_JULIAN_MS = 210_866_760_000_000n;

/** The SQLite library of one process in one run, connected to its machine. */
export class Vfs {
  readonly engine: Engine;
  /** How many times a WAL has been opened. */
  walOpenCount = 0;
  readonly databases: RunDatabases;
  readonly owner: LockOwner & { readonly id: number };
  readonly #host: VfsHost;
  readonly #calls: SystemCalls;
  readonly #files = new Map<number, VfsFile>();
  readonly #walIndexes = new Map<FileInode, WalIndex>();
  /** The locks that stood in the way of the last request for a lock. */
  #conflicts: readonly FileLock[] = [];
  /** If set, it receives SQLite's sleeps instead of the clock. */
  #onSleep: ((forUs: number) => void) | null = null;

  constructor(host: VfsHost, databases: RunDatabases) {
    const { env, files } = host.context;
    this.#host = host;
    this.databases = databases;
    this.#calls = new SystemCalls(
      { env, files },
      { cwd: () => host.process().cwd(), umask: 0o022, print: () => undefined },
    );
    this.owner = {
      id: env.id,
      node: env.name,
      get isAlive() {
        return files.isRunning(env);
      },
    };
    this.engine = new Engine(() =>
      host.boundary.reject('a SQLite VFS of its own choice', 'Remove `vfs` from the database URI.'),
    );
    this.engine.c.sqlite3_vfs_register(this.#createVfsStruct(), 1);
  }

  /** Catches up with other processes. Call this before SQLite reads or writes a database. */
  refresh(): void {
    for (const index of this.#walIndexes.values()) index.refresh();
  }

  /** Runs `work` so that a wait for a lock takes no time, and reports each sleep instead. */
  withoutWaiting<T>(work: () => T, onSleep: (forUs: number) => void = () => undefined): T {
    const outer = this.#onSleep;
    this.#onSleep = onSleep;
    try {
      return work();
    } finally {
      this.#onSleep = outer;
    }
  }

  /** Removes a file if it exists. */
  remove(path: string): void {
    if (this.#calls.getKind(path) === 'file') this.#calls.removeFile(path);
  }

  #createVfsStruct(): number {
    const { engine } = this;
    const ioMethods = this.#createIoMethods();
    const header = [2, 4, MAX_PATH_BYTES, 0, engine.copyIn('simulated'), 0];
    const dynamicLoading = [0, 0, 0, 0];
    const open = (_: number, name: number, address: number, flags: number, out: number): number => {
      engine.writeInt(address, 0);
      const path = engine.readOptionalText(name);
      if (path !== null && this.#calls.getKind(path) === 'folder') return CANTOPEN;
      const actualFlags = this.#open(path, address, flags);
      engine.writeInt(address, ioMethods);
      if (out !== 0) engine.writeInt(out, actualFlags);
      return OK;
    };
    const remove = (_: number, name: number, syncsFolder: number): number => {
      const path = engine.readText(name);
      if (this.#calls.getKind(path) === null) return IOERR.DELETE_NOENT;
      this.#calls.removeFile(path);
      if (syncsFolder) this.#syncFolderOf(path);
      return OK;
    };
    const access = (_: number, name: number, __: number, out: number): void => {
      const inode = this.#calls.findOrNull(engine.readText(name), 'target');
      const exists = inode !== null && (inode.kind !== 'file' || inode.bytes.size > 0);
      engine.writeInt(out, Number(exists));
    };
    const resolve = (_: number, name: number, size: number, out: number): number => {
      const path = `${this.#resolve(engine.readText(name))}\0`;
      return engine.view(out, size).write(path) === Buffer.byteLength(path) ? OK : CANTOPEN;
    };
    const fillRandom = (_: number, size: number, out: number): number => {
      const stream = this.#calls.env.random('sqlite/random');
      engine.bytes.set(
        Array.from({ length: size }, () => stream.below(256)),
        out,
      );
      return size;
    };
    const readClock = (_: number, out: number): void => {
      engine.bytes.writeBigInt64LE(BigInt(this.#host.clocks.nowMs()) + UNIX_EPOCH_JULIAN_MS, out);
    };
    const [readClockInDays, getLastError] = [0, engine.addFunction('iiii', () => 0)];
    return engine.createStruct([
      ...header,
      this.#addMethod('iiiiii', open, CANTOPEN),
      this.#addMethod('iiii', remove, IOERR.DELETE),
      engine.addFunction('iiiii', access),
      engine.addFunction('iiiii', resolve),
      ...dynamicLoading,
      engine.addFunction('iiii', fillRandom),
      engine.addFunction('iii', (_: number, forUs: number) => this.#sleep(forUs)),
      readClockInDays,
      getLastError,
      engine.addFunction('iii', readClock),
    ]);
  }

  #createIoMethods(): number {
    const { engine } = this;
    const calls = this.#calls;
    const method = (
      signature: string,
      call: (file: VfsFile, ...args: never[]) => unknown,
      failureCode: number = IOERR.READ,
    ): number =>
      this.#addMethod(
        signature,
        (address: number, ...args: never[]) => call(this.#files.get(address)!, ...args),
        failureCode,
      );
    const close = ({ address, descriptor, lock }: VfsFile): void => {
      this.#files.delete(address);
      lock.close();
      calls.close(descriptor);
    };
    const read = ({ descriptor }: VfsFile, at: number, size: number, offset: bigint): number => {
      const view = engine.view(at, size);
      const count = calls.read(descriptor, [view], offset);
      view.fill(0, count);
      return count === size ? OK : IOERR.SHORT_READ;
    };
    const write = ({ descriptor }: VfsFile, at: number, size: number, offset: bigint): number =>
      calls.write(descriptor, [engine.copyOut(at, size)], Number(offset)) === size ? OK : FULL;
    const truncate = ({ descriptor }: VfsFile, size: bigint): void => {
      calls.truncate(descriptor, Number(size));
    };
    const sync = (file: VfsFile): void => {
      calls.sync('fsync', file.descriptor);
      if (file.needsFolderSync) this.#syncFolderOf(file.path);
      file.needsFolderSync = false;
    };
    const getSize = ({ inode }: VfsFile, out: number): void => {
      engine.bytes.writeBigInt64LE(BigInt(inode.bytes.size), out);
    };
    const unlock = ({ lock }: VfsFile, level: number): void => {
      lock.releaseTo(level);
    };
    const checkReserved = ({ lock }: VfsFile, out: number): void => {
      engine.writeInt(out, Number(lock.isReserved));
    };
    const control = (
      { path, inode, database }: VfsFile,
      operation: number,
      out: number,
    ): number => {
      if (operation === FILE_CONTROL_COMMIT_PHASETWO && database !== null) {
        for (const listener of this.databases.commitListeners) listener(database);
        calls.files.assertRunning(calls.env);
      }
      if (operation !== FILE_CONTROL_HAS_MOVED) return NOTFOUND;
      engine.writeInt(out, Number(calls.findOrNull(path, 'target') !== inode));
      return OK;
    };
    const mapIndex = (
      file: VfsFile,
      region: number,
      _: number,
      creates: number,
      out: number,
    ): void => {
      // Once this machine has looked at a file of a volume, no power loss elsewhere can revert it.
      const lookAtFiles = (): void => {
        for (const suffix of ['', '-wal']) calls.getKind(file.path + suffix);
      };
      const index = getOrCreate(
        this.#walIndexes,
        file.inode,
        () => new WalIndex(file.inode, engine, this.owner, lookAtFiles),
      );
      index.users.add(file);
      engine.writeInt(out, index.map(region, creates !== 0));
    };
    const lockIndex = ({ lock }: VfsFile, first: number, count: number, flags: number): number =>
      this.#reportConflicts(lock.changeSlots(first, count, flags));
    const unmapIndex = (file: VfsFile): void => {
      file.lock.releaseSlots();
      const index = this.#walIndexes.get(file.inode);
      if (index?.users.delete(file) !== true || index.users.size > 0) return;
      index.close();
      this.#walIndexes.delete(file.inode);
    };
    const [version, memoryBarrier] = [2, engine.addFunction('vi', () => undefined)];
    return engine.createStruct([
      version,
      method('ii', close),
      method('iiiij', read),
      method('iiiij', write, IOERR.WRITE),
      method('iij', truncate, IOERR.TRUNCATE),
      method('iii', sync, IOERR.FSYNC),
      method('iii', getSize),
      method('iii', ({ lock }, level: number) => this.#reportConflicts(lock.acquire(level))),
      method('iii', unlock),
      method('iii', checkReserved),
      method('iiii', control),
      engine.addFunction('ii', () => SECTOR_BYTES),
      engine.addFunction('ii', () => POWERSAFE_OVERWRITE),
      method('iiiiii', mapIndex),
      method('iiiii', lockIndex),
      memoryBarrier,
      method('iii', unmapIndex),
    ]);
  }

  /** Adds a method that returns `failureCode` if a system call fails. */
  #addMethod(signature: string, call: (...args: never[]) => unknown, failureCode: number): number {
    return this.engine.addFunction(signature, (...args) => {
      try {
        return call(...args);
      } catch (error) {
        if (!isSystemError(error)) throw error;
        return error.code === 'ENOSPC' && failureCode === IOERR.WRITE ? FULL : failureCode;
      }
    });
  }

  /** Opens a file, or a temporary file if `name` is null. Returns the flags that took effect. */
  #open(name: string | null, address: number, flags: number): number {
    const calls = this.#calls;
    const { path, descriptor, isWritable } =
      name === null
        ? { ...calls.openTemporaryFile('/tmp/etilqs_'), isWritable: true }
        : this.#openPath(name, flags);
    const inode = calls.getOpenFile(descriptor).inode as FileInode;
    if (flags & OPEN.DELETEONCLOSE) calls.removeFile(path);
    if (flags & OPEN.WAL) this.walOpenCount += 1;
    const needsFolderSync = (flags & OPEN.CREATE) !== 0 && (flags & JOURNALS) !== 0;
    const lock = new FileLock(inode, this.owner);
    const isDatabase = name !== null && (flags & OPEN.MAIN_DB) !== 0;
    const database = isDatabase
      ? this.databases.addFile(this.owner.id, path, calls.user.cwd())
      : null;
    this.#files.set(address, { address, path, descriptor, inode, lock, database, needsFolderSync });
    return isWritable ? flags : (flags & ~(OPEN.READWRITE | OPEN.CREATE)) | OPEN.READONLY;
  }

  #openPath(
    path: string,
    flags: number,
  ): { path: string; descriptor: number; isWritable: boolean } {
    const { O_RDONLY, O_RDWR, O_CREAT } = constants;
    if (flags & OPEN.READWRITE)
      try {
        const mode = O_RDWR | (flags & OPEN.CREATE ? O_CREAT : 0);
        return { path, descriptor: this.#calls.open(path, mode, 0o644), isWritable: true };
      } catch (error) {
        if (!isSystemError(error)) throw error;
      }
    return { path, descriptor: this.#calls.open(path, O_RDONLY, 0), isWritable: false };
  }

  #resolve(name: string): string {
    const path = posix.resolve(this.#calls.user.cwd(), name);
    return this.#calls.getKind(path) === null ? path : this.#calls.realPath(path);
  }

  #syncFolderOf(path: string): void {
    const descriptor = this.#calls.open(posix.dirname(path), constants.O_RDONLY, 0);
    try {
      this.#calls.sync('fsync', descriptor);
    } finally {
      this.#calls.close(descriptor);
    }
  }

  #reportConflicts(conflicts: readonly FileLock[]): number {
    if (conflicts.length === 0) return OK;
    this.#conflicts = conflicts;
    return BUSY;
  }

  #sleep(forUs: number): number {
    const conflicts = this.#conflicts;
    this.#conflicts = [];
    if (this.#onSleep !== null) this.#onSleep(forUs);
    // No other process can run during a blocking wait, so the wait would always time out.
    else if (conflicts.length > 0 && conflicts.every(({ owner }) => owner !== this.owner))
      this.#host.boundary.reject(
        `a blocking wait for a SQLite lock that another process or thread of ${conflicts[0]!.owner.node} holds`,
        'Finish each transaction without an await, or open the database in only one thread.',
      );
    else this.#host.clocks.wait(forUs);
    return forUs;
  }
}

function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return error instanceof Error && 'syscall' in error;
}
