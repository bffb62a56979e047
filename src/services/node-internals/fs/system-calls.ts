import { constants } from 'node:fs';
import { posix } from 'node:path';

import {
  FileError,
  getAbsolutePath,
  PAGE_BYTES,
  type DiskChange,
  type FileErrorCode,
  type Inode,
  type LastLink,
  type MachineFiles,
  type NodeEnv,
  type OpenFile,
  type PathLocation,
} from '../../../sim/index.ts';
import type { EventLoop } from '../library/event-loop.ts';
import { decodeOpenFlags } from './open-flags.ts';
import { createSystemError } from './system-error.ts';
import { toPosixPath } from '../../../util/index.ts';

/** The state of a process that file system calls depend on. */
export interface FileProcess {
  cwd(): string;
  /** The permission bits to clear on new files. */
  readonly umask: number;
  /** Receives the bytes written to standard output (1) and standard error (2). */
  print(descriptor: number, bytes: Uint8Array): void;
  /** The event loop that pending calls and watchers keep alive. */
  readonly loop?: Pick<EventLoop, 'pending' | 'task'>;
}

/** The machine and the incarnation that a process runs on. */
export interface FileContext {
  readonly files: MachineFiles;
  readonly env: NodeEnv;
  /** The open files, if the process's threads share them. */
  readonly descriptors?: Map<number, OpenFile>;
  readonly onReuse?: (reset: () => void) => void;
  readonly onStdinRead?: () => void;
}

/** A path as Node.js passes it to its bindings. */
export type FilePath = string | Uint8Array;

/** The change that a trigger sees for each operation on a path. */
const CHANGE_KINDS = {
  create: 'create',
  copy: 'create',
  link: 'create',
  symlink: 'create',
  mkdir: 'create',
  empty: 'truncate',
  rename: 'rename',
  unlink: 'remove',
  rmdir: 'remove',
} as const satisfies Record<string, DiskChange>;

const FIRST_DESCRIPTOR = 3;
const STANDARD_STREAMS = 3;
const STDIN_PATHS: readonly string[] = ['/dev/stdin', '/dev/fd/0', '/proc/self/fd/0'];
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const PERMISSIONS = 0o7777;
const SYNC_SCOPES = { fsync: 'all', fdatasync: 'data' } as const;
const EXT4_MAGIC = 0xef53;

/**
 * The file system calls of one process. Each runs synchronously, is reported to fault triggers if
 * it changes the disk, and fails with the same error as in Node.js.
 */
export class SystemCalls {
  readonly user: FileProcess;
  readonly #context: FileContext;
  readonly #open: Map<number, OpenFile>;

  constructor(context: FileContext, user: FileProcess) {
    this.#context = context;
    this.user = user;
    this.#open = context.descriptors ?? new Map<number, OpenFile>();
    context.onReuse?.(() => {
      this.#open.clear();
    });
  }

  get files(): MachineFiles {
    return this.#context.files;
  }

  get env(): NodeEnv {
    return this.#context.env;
  }

  /** Runs a system call, and converts a `FileError` into a Node.js error that names `paths`. */
  call<T>(syscall: string, paths: readonly (FilePath | undefined)[], make: () => T): T {
    this.files.assertRunning(this.env);
    try {
      return make();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const named = paths.map((path) => (path === undefined ? undefined : pathToString(path)));
      throw createSystemError(error.code, syscall, named);
    }
  }

  /** Reports a change before it is made. A fault may kill the process here. */
  beforeChange(change: keyof typeof CHANGE_KINDS, ...paths: readonly string[]): void {
    const short = paths.map((path) => shortenPath(path, this.#toDisk(this.user.cwd())));
    this.files.beforeChange(this.env, {
      kind: CHANGE_KINDS[change],
      file: paths.at(-1)!.split('/').at(-1)!,
      change: [change, short.join(' -> ')].join(' ').trimEnd(),
    });
  }

  #beforeFileChange(
    kind: DiskChange,
    open: OpenFile,
    change: string = kind,
    bytes?: Uint8Array,
  ): void {
    const { folder, name, isDeleted } = open.findEntry(this.files.system.root);
    const parent = getAbsolutePath(folder, open.location.mount);
    const cwd = this.#toDisk(this.user.cwd());
    const path =
      parent === null ? name : shortenPath(`${parent === '/' ? '' : parent}/${name}`, cwd);
    this.files.beforeChange(this.env, {
      kind,
      file: name,
      isDeleted,
      change: `${change} ${path}`.trimEnd(),
      brief: `${change} ${open.inode.kind === 'folder' ? 'directory' : name}`,
      bytes,
    });
  }

  /**
   * Whether a path exists. Also returns true if it cannot be resolved, so that the call itself
   * reports the error.
   */
  #exists(path: string): boolean {
    try {
      return this.files.system.find(path, 'name').inode !== undefined;
    } catch (error) {
      if (error instanceof FileError) return true;
      throw error;
    }
  }

  #toDisk(path: string): string {
    return this.files.system.options.project.paths?.toDisk(path) ?? path;
  }

  #toSimulated(path: string): string {
    return this.files.system.options.project.paths?.toSimulated(path) ?? path;
  }

  /** Returns the path on the disk, which the process must not see. */
  absolute(path: FilePath): string {
    const text = toPosixPath(pathToString(path));
    if (text === '') throw new FileError('ENOENT');
    return this.#toDisk(text.startsWith('/') ? text : `${this.user.cwd()}/${text}`);
  }

  find(path: FilePath, last: LastLink = 'target'): PathLocation & { readonly inode: Inode } {
    const location = this.files.system.find(this.absolute(path), last);
    const { inode } = location;
    if (inode === undefined) throw new FileError('ENOENT');
    return { ...location, inode };
  }

  // File descriptors.

  open(path: FilePath, flags: number, mode: number, syscall = 'open'): number {
    return this.call(syscall, [path], () => {
      const decoded = decodeOpenFlags(flags);
      const absolute = this.absolute(path);
      if (STDIN_PATHS.includes(absolute)) this.#context.onStdinRead?.();
      if (decoded.creates && !this.#exists(absolute)) this.beforeChange('create', absolute);
      else if (decoded.truncates && !decoded.isExclusive) this.beforeChange('empty', absolute);
      const file = this.files.system.open(absolute, decoded, mode & ~this.user.umask & PERMISSIONS);
      let descriptor = FIRST_DESCRIPTOR;
      while (this.#open.has(descriptor)) descriptor += 1;
      this.#open.set(descriptor, file);
      return descriptor;
    });
  }

  close(descriptor: number): void {
    this.call('close', [], () => {
      if (descriptor >= STANDARD_STREAMS && !this.#open.delete(descriptor))
        throw new FileError('EBADF');
    });
  }

  getOpenFile(descriptor: number): OpenFile {
    if (descriptor === 0) this.#context.onStdinRead?.();
    const file = this.#open.get(descriptor);
    if (file === undefined) throw new FileError('EBADF');
    return file;
  }

  /** Fills the views in order. A null or negative `position` reads from the current file offset. */
  read(descriptor: number, views: readonly Uint8Array[], position: number | bigint | null): number {
    return this.call('read', [], () => {
      if (descriptor === 0) {
        this.#context.onStdinRead?.();
        // Standard input is always at EOF.
        return 0;
      }
      const file = this.getOpenFile(descriptor);
      let at = position === null || Number(position) < 0 ? null : Number(position);
      let read = 0;
      for (const view of views) {
        const bytes = this.files.system.read(file, view.length, at);
        view.set(bytes);
        read += bytes.length;
        if (at !== null) at += bytes.length;
        if (bytes.length < view.length) break;
      }
      return read;
    });
  }

  write(descriptor: number, views: readonly Uint8Array[], position: number | null): number {
    return this.call('write', [], () => {
      if (descriptor > 0 && descriptor < STANDARD_STREAMS) {
        for (const view of views) this.user.print(descriptor, view);
        return views.reduce((sum, { length }) => sum + length, 0);
      }
      const file = this.getOpenFile(descriptor);
      const bytes = views.length === 1 ? views[0]! : Buffer.concat(views);
      this.#beforeFileChange('write', file, 'write', bytes);
      const written = this.files.system.write(file, bytes, position);
      const { syncs } = file.flags;
      if (syncs !== null && this.files.syncNow(file.inode, syncs)) throw new FileError('EIO');
      return written;
    });
  }

  truncate(descriptor: number, size: number): void {
    this.call('ftruncate', [], () => {
      const file = this.getOpenFile(descriptor);
      if (!file.flags.writes) throw new FileError('EINVAL');
      this.#beforeFileChange('truncate', file, `cut to ${size} bytes`);
      this.files.system.resize(file.inode, size, file.location);
    });
  }

  sync(syscall: 'fsync' | 'fdatasync', descriptor: number): void {
    this.call(syscall, [], () => {
      const file = this.getOpenFile(descriptor);
      this.#beforeFileChange('sync', file);
      if (this.files.syncNow(file.inode, SYNC_SCOPES[syscall])) throw new FileError('EIO');
    });
  }

  /** The asynchronous version of {@link sync}, which calls `done` on completion. */
  syncAsync(
    syscall: 'fsync' | 'fdatasync',
    descriptor: number,
    done: (error: Error | null) => void,
  ): void {
    const { inode } = this.call(syscall, [], () => {
      const file = this.getOpenFile(descriptor);
      this.#beforeFileChange('sync', file);
      return file;
    });
    this.files.sync(inode, SYNC_SCOPES[syscall], (fails) => {
      done(fails ? createSystemError('EIO', syscall, []) : null);
    });
  }

  // Directory operations.

  makeFolder(path: FilePath, mode: number): void {
    this.call('mkdir', [path], () => {
      this.#makeFolder(this.absolute(path), mode);
    });
  }

  #makeFolder(path: string, mode: number): void {
    if (!this.#exists(path)) this.beforeChange('mkdir', path);
    this.files.system.makeFolder(path, mode & ~this.user.umask & PERMISSIONS);
  }

  /**
   * Creates a directory and its missing parents in the same steps as libuv. Returns the first
   * directory created.
   */
  makeFolders(path: FilePath, mode: number): string | undefined {
    const waiting = [pathToString(path)];
    let first: string | undefined;
    const fail = (code: FileErrorCode): Error =>
      createSystemError(code, 'mkdir', [pathToString(path)]);
    while (waiting.length > 0) {
      const next = waiting.pop()!;
      const failure = this.#tryToMakeFolder(next, mode);
      if (failure === null) {
        first ??= next;
        continue;
      }
      const parent = next.slice(0, Math.max(0, next.lastIndexOf('/')));
      if (failure === 'ENOENT' && parent !== '' && next.includes('/')) {
        waiting.push(next, parent);
        continue;
      }
      if (failure !== 'EEXIST') throw fail(failure);
      if (this.#kindOrFailure(next, fail) !== 'folder')
        throw fail(waiting.length > 0 ? 'ENOTDIR' : 'EEXIST');
    }
    return first;
  }

  #kindOrFailure(path: string, fail: (code: FileErrorCode) => Error): Inode['kind'] {
    try {
      return this.find(path).inode.kind;
    } catch (error) {
      throw error instanceof FileError ? fail(error.code) : error;
    }
  }

  #tryToMakeFolder(path: string, mode: number): FileErrorCode | null {
    this.files.assertRunning(this.env);
    try {
      this.#makeFolder(this.absolute(path), mode);
      return null;
    } catch (error) {
      if (error instanceof FileError) return error.code;
      throw error;
    }
  }

  makeTemporaryFolder(prefix: FilePath): string {
    const template = `${pathToString(prefix)}XXXXXX`;
    return this.call('mkdtemp', [template], () => {
      const path = this.#drawTemporaryName(prefix);
      this.beforeChange('mkdir', this.absolute(path));
      this.files.system.makeFolder(this.absolute(path), 0o700);
      return path;
    });
  }

  openTemporaryFile(prefix: FilePath): { readonly path: string; readonly descriptor: number } {
    const path = this.#drawTemporaryName(prefix);
    const flags = constants.O_RDWR | constants.O_CREAT | constants.O_EXCL;
    return { path, descriptor: this.open(path, flags, 0o600, 'mkstemp') };
  }

  #drawTemporaryName(prefix: FilePath): string {
    const stream = this.env.random('fs/names');
    const letters = Array.from({ length: 6 }, () => LETTERS[stream.below(LETTERS.length)]);
    return `${pathToString(prefix)}${letters.join('')}`;
  }

  removeFolder(path: FilePath): void {
    this.call('rmdir', [path], () => {
      const absolute = this.absolute(path);
      if (this.#exists(absolute)) this.beforeChange('rmdir', absolute);
      this.files.system.removeFolder(absolute);
    });
  }

  removeFile(path: FilePath): void {
    this.call('unlink', [path], () => {
      const absolute = this.absolute(path);
      if (this.#exists(absolute)) this.beforeChange('unlink', absolute);
      this.files.system.removeFile(absolute);
    });
  }

  rename(from: FilePath, to: FilePath): void {
    this.call('rename', [from, to], () => {
      const [source, target] = [this.absolute(from), this.absolute(to)];
      if (this.#exists(source)) this.beforeChange('rename', source, target);
      this.files.system.rename(source, target);
    });
  }

  link(from: FilePath, to: FilePath): void {
    this.call('link', [from, to], () => {
      const [source, target] = [this.absolute(from), this.absolute(to)];
      if (!this.#exists(target)) this.beforeChange('link', source, target);
      this.files.system.makeHardLink(source, target);
    });
  }

  symlink(target: FilePath, path: FilePath): void {
    this.call('symlink', [target, path], () => {
      const absolute = this.absolute(path);
      if (!this.#exists(absolute)) this.beforeChange('symlink', absolute);
      this.files.system.makeLink(this.#toDisk(pathToString(target)), absolute);
    });
  }

  readLink(path: FilePath): string {
    return this.call('readlink', [path], () => {
      const { inode, folder, mount } = this.find(path, 'link');
      if (inode.kind !== 'link') throw new FileError('EINVAL');
      const parent = getAbsolutePath(folder, mount) ?? '/';
      const target = this.#toSimulated(posix.resolve(parent, inode.target));
      // A link into or out of a renamed folder would show its real location.
      const leadsThere = posix.resolve(this.#toSimulated(parent), inode.target) === target;
      return leadsThere ? inode.target : target;
    });
  }

  /** Returns the canonical path, with all symbolic links resolved. */
  realPath(path: FilePath): string {
    const onDisk = this.call('realpath', [path], () => {
      const { folder, name, inode, mount } = this.find(path);
      if (inode === mount?.root) return mount.path;
      if (inode.kind === 'folder') return getAbsolutePath(inode, mount)!;
      const parent = getAbsolutePath(folder, mount)!;
      return parent === '/' ? `/${name}` : `${parent}/${name}`;
    });
    return this.#toSimulated(onDisk);
  }

  /** Lists a directory, sorted by bytes as libuv does. */
  listDirectory(path: FilePath, syscall = 'scandir'): [name: string, inode: Inode][] {
    return this.call(syscall, [path], () => {
      const { inode } = this.find(path);
      if (inode.kind !== 'folder') throw new FileError('ENOTDIR');
      const hidden = this.#listWaysToProject(posix.join(this.absolute(path), '/'));
      return [...inode.entries.keys()]
        .filter((name) => !hidden.includes(name))
        .sort((one, other) => Buffer.compare(Buffer.from(one), Buffer.from(other)))
        .map((name) => [name, inode.entries.get(name)!]);
    });
  }

  /** Returns the entries that a folder such as `/tmp/` has only because the project is in it. */
  #listWaysToProject(folder: string): string[] {
    return this.files.system.options.project.folders
      .filter((one) => one.startsWith(folder) && this.#toSimulated(one) !== one)
      .map((one) => one.slice(folder.length).split('/')[0]!)
      .filter((name) => !['/tmp', '/root'].includes(folder + name));
  }

  // File attributes.

  stat(syscall: 'stat' | 'lstat', path: FilePath): Inode {
    return this.call(
      syscall,
      [path],
      () => this.find(path, syscall === 'stat' ? 'target' : 'link').inode,
    );
  }

  /** Returns the type of the file at a path, or null if there is none. */
  getKind(path: FilePath): Inode['kind'] | null {
    return this.findOrNull(path, 'target')?.kind ?? null;
  }

  /** Returns null if the path cannot be resolved, for any reason. */
  findOrNull(path: FilePath, last: LastLink): Inode | null {
    this.files.assertRunning(this.env);
    try {
      return this.find(path, last).inode;
    } catch (error) {
      if (error instanceof FileError) return null;
      throw error;
    }
  }

  /** Returns the `statfs` fields: type, bsize, blocks, bfree, bavail, files and ffree. */
  statFs(path: FilePath): number[] {
    return this.call('statfs', [path], () => {
      this.find(path);
      const { options, usedBytes } = this.files.system;
      const blocks = Math.floor(options.capacityBytes / PAGE_BYTES);
      const free = Math.max(0, blocks - Math.ceil(usedBytes / PAGE_BYTES));
      return [EXT4_MAGIC, PAGE_BYTES, blocks, free, free, blocks, free];
    });
  }

  access(path: FilePath, mode: number): void {
    this.call('access', [path], () => {
      const { inode } = this.find(path);
      // The process has every permission, except to execute a file that has no execute bit.
      const lacksExecuteBit = inode.kind === 'file' && (inode.mode & 0o111) === 0;
      if ((mode & constants.X_OK) !== 0 && lacksExecuteBit) throw new FileError('EACCES');
    });
  }

  /** Changes the mode or owner. A value of undefined or -1 leaves that attribute unchanged. */
  change(
    syscall: string,
    path: FilePath | number,
    to: { readonly mode?: number; readonly uid?: number; readonly gid?: number },
  ): void {
    this.call(syscall, typeof path === 'number' ? [] : [path], () => {
      const { place: location, inode } = this.#target(
        path,
        syscall.startsWith('l') ? 'link' : 'target',
      );
      const specified = Object.entries(to).filter(([, value]) => value >= 0);
      this.files.system.change(inode, Object.fromEntries(specified), location);
    });
  }

  setTimes(syscall: string, path: FilePath | number, accessedS: number, modifiedS: number): void {
    this.call(syscall, typeof path === 'number' ? [] : [path], () => {
      const { place: location, inode } = this.#target(
        path,
        syscall.startsWith('l') ? 'link' : 'target',
      );
      const inUs = (seconds: number): number => Math.round(seconds * 1e6);
      this.files.system.setTimes(inode, inUs(accessedS), inUs(modifiedS), location);
    });
  }

  #target(path: FilePath | number, last: LastLink): { place: PathLocation; inode: Inode } {
    if (typeof path !== 'number') {
      const location = this.find(path, last);
      return { place: location, inode: location.inode };
    }
    const { location, inode } = this.getOpenFile(path);
    return { place: location, inode };
  }
}

export function pathToString(path: FilePath): string {
  return typeof path === 'string' ? path : Buffer.from(path).toString();
}

/**
 * Makes a path relative if it is inside, at or above the working directory. The names of those
 * directories differ between checkouts, so they must not enter the trace hash.
 */
function shortenPath(path: string, cwd: string): string {
  if (path.startsWith(`${cwd}/`)) return path.slice(cwd.length + 1);
  if (path === cwd) return '.';
  return cwd.startsWith(`${path}/`) ? posix.relative(cwd, path) : path;
}
