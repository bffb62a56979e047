import { lstatSync, statSync } from 'node:fs';

import { AmbientGuard, ProcessExit, type Inode } from '../../../sim/index.ts';
import { copyFile } from './copy-file.ts';
import { TreeCopier, type CopyOptions } from './copy-tree.ts';
import { createFileJobs } from './file-jobs.ts';
import { NATIVE_CHECKS, toWritePosition } from './native-checks.ts';
import { joinRelative, readTree } from './read-tree.ts';
import { findCompletion, FSReqCallback, usePromises, type Completion } from './requests.ts';
import { toStatArray, getStatFields } from './stat-fields.ts';
import { pathToString, type FilePath, type SystemCalls } from './system-calls.ts';
import { defineFsEvent, defineStatWatcher } from './watch-handles.ts';

type Call = (...args: never[]) => unknown;
type Binding = Readonly<Record<string, unknown>>;

/** libuv's directory entry types (`UV_DIRENT_*`). */
const KINDS = { file: 1, folder: 2, link: 3 };
const toBytes = (view: ArrayBufferView): Uint8Array =>
  new Uint8Array(view.buffer, view.byteOffset, view.byteLength);

/** Converts a file name to the encoding that the caller requested. */
function encodeName(name: string, encoding: unknown): string | Buffer {
  if (encoding === undefined || encoding === null || encoding === 'utf8' || encoding === 'utf-8')
    return name;
  const bytes = Buffer.from(name);
  return encoding === 'buffer' ? bytes : bytes.toString(encoding as BufferEncoding);
}

/**
 * Implements the native `fs` bindings of Node.js on simulated system calls. The argument order and
 * meaning match those of Node.js.
 */
export function createFileBindings(calls: SystemCalls): Readonly<Record<string, Binding>> {
  const prepareCompletion = (
    args: readonly unknown[],
  ): { readonly answer: Completion; readonly returned: unknown } | null => {
    const completion = findCompletion(args);
    const { loop } = calls.user;
    return completion === null || loop === undefined
      ? completion
      : { ...completion, answer: loop.pending(completion.answer) };
  };

  /**
   * Wraps a call that needs no disk wait. It runs in a later event if the caller passed a request,
   * and synchronously otherwise.
   */
  const makeAsyncCapable = (name: string, make: Call): Call => {
    const syncCalls = hideInternalFrames(make);
    const check = NATIVE_CHECKS[name];
    return (...args) => {
      check?.(args);
      const completion = prepareCompletion(args);
      if (completion === null) return syncCalls(...args);
      calls.files.markAsyncWork();
      calls.files.scheduleCall(name, () => {
        completeWith(() => make(...args), completion.answer);
      });
      return completion.returned;
    };
  };

  const sync =
    (syscall: 'fsync' | 'fdatasync'): Call =>
    (descriptor: number, ...args: never[]) => {
      NATIVE_CHECKS[syscall]!([descriptor]);
      const completion = prepareCompletion(args);
      if (completion === null) {
        calls.sync(syscall, descriptor);
        return undefined;
      }
      calls.files.markAsyncWork();
      try {
        calls.syncAsync(syscall, descriptor, completion.answer);
      } catch (error) {
        if (error instanceof ProcessExit) throw error;
        calls.files.scheduleCall(syscall, () => {
          completion.answer(error);
        });
      }
      return completion.returned;
    };

  const statOrNone = (
    syscall: 'stat' | 'lstat',
    path: FilePath,
    throwsIfNone: unknown,
    asBigint: unknown,
  ): unknown => {
    try {
      return toStatArray(getStatFields(calls.stat(syscall, path)), asBigint === true);
    } catch (error) {
      const { code } = error as { code?: string };
      if (throwsIfNone === false && isNoEntry(syscall, code)) return undefined;
      throw error;
    }
  };

  const readAll = (descriptor: number): Buffer => {
    const parts: Uint8Array[] = [];
    for (;;) {
      const size = descriptor < 3 ? 0 : getFileSize(calls.getOpenFile(descriptor).inode);
      const part = Buffer.alloc(Math.max(size, 1));
      const read = calls.read(descriptor, [part], null);
      if (read === 0) return Buffer.concat(parts);
      parts.push(part.subarray(0, read));
    }
  };
  /**
   * Calls `use` with a descriptor. If `target` is a path, opens it first and closes it afterward.
   */
  const withFile = <T>(
    target: FilePath | number,
    flags: number,
    mode: number,
    use: (descriptor: number) => T,
  ): T => {
    if (typeof target === 'number') return use(target);
    const descriptor = calls.open(target, flags, mode);
    try {
      return use(descriptor);
    } finally {
      if (calls.files.isRunning(calls.env)) calls.close(descriptor);
    }
  };
  const writeAll = (descriptor: number, bytes: Uint8Array): void => {
    if (bytes.length > 0) calls.write(descriptor, [bytes], null);
  };

  const copier = new TreeCopier(calls);

  const remove = (path: string, isRecursive: boolean): void => {
    if (calls.stat('lstat', path).kind !== 'folder') {
      calls.removeFile(path);
      return;
    }
    if (isRecursive)
      for (const [name] of calls.listDirectory(path)) remove(`${path}/${name}`, isRecursive);
    calls.removeFolder(path);
  };

  const open = (path: FilePath, flags: number, mode: number): number =>
    calls.open(path, flags, mode);

  class FileHandle {
    readonly fd: number;

    constructor(descriptor: number) {
      this.fd = descriptor;
    }

    getAsyncId(): number {
      return 0;
    }

    close(): unknown {
      return binding['close']!(this.fd as never, usePromises as never);
    }

    closeSync(): void {
      calls.close(this.fd);
    }

    releaseFD(): number {
      return this.fd;
    }
  }

  const asyncCapableCalls: Readonly<Record<string, Call>> = {
    access: (path: FilePath, mode: number) => {
      calls.access(path, mode);
    },
    open,
    openFileHandle: (path: FilePath, flags: number, mode: number) =>
      new FileHandle(open(path, flags, mode)),
    close: (descriptor: number) => {
      calls.close(descriptor);
    },
    read: (
      descriptor: number,
      view: ArrayBufferView,
      offset: number,
      length: number,
      position: number | bigint,
    ) => calls.read(descriptor, [toBytes(view).subarray(offset, offset + length)], position),
    readBuffers: (descriptor: number, views: ArrayBufferView[], position: number | null) =>
      calls.read(descriptor, views.map(toBytes), position),
    writeBuffer: (
      descriptor: number,
      view: ArrayBufferView,
      offset: number,
      length: number,
      position: unknown,
    ) =>
      calls.write(
        descriptor,
        [toBytes(view).subarray(offset, offset + length)],
        toWritePosition(position),
      ),
    writeBuffers: (descriptor: number, views: ArrayBufferView[], position: unknown) =>
      calls.write(descriptor, views.map(toBytes), toWritePosition(position)),
    writeString: (descriptor: number, text: string, position: unknown, encoding: string) => {
      const bytes = Buffer.from(text, Buffer.isEncoding(encoding) ? encoding : 'utf8');
      return calls.write(descriptor, [bytes], toWritePosition(position));
    },
    rename: (from: FilePath, to: FilePath) => {
      calls.rename(from, to);
    },
    ftruncate: (descriptor: number, size: number) => {
      calls.truncate(descriptor, size);
    },
    rmdir: (path: FilePath) => {
      calls.removeFolder(path);
    },
    unlink: (path: FilePath) => {
      calls.removeFile(path);
    },
    mkdir: (path: FilePath, mode: number, isRecursive: boolean) => {
      if (isRecursive) return calls.makeFolders(path, mode);
      calls.makeFolder(path, mode);
      return undefined;
    },
    mkdtemp: (prefix: FilePath, encoding: unknown) =>
      encodeName(calls.makeTemporaryFolder(prefix), encoding),
    mkstemp: (prefix: FilePath, encoding: unknown, request: unknown) => {
      const { path, descriptor } = calls.openTemporaryFile(prefix);
      return [
        encodeName(path, encoding),
        request === usePromises ? new FileHandle(descriptor) : descriptor,
      ];
    },
    readdirRecursive: (path: FilePath, encoding: unknown, withTypes: boolean) => {
      const listings = readTree(calls, path);
      const names = listings.flatMap(({ folder, entries }) =>
        entries.map(([name]) =>
          encodeName(withTypes ? name : joinRelative(folder, name), encoding),
        ),
      );
      if (!withTypes) return names;
      return [
        names,
        listings.flatMap(({ entries }) => entries.map(([, { kind }]) => KINDS[kind])),
        listings.map(({ entries }) => entries.length),
        listings.map(({ folder }) => encodeName(folder, encoding)),
      ];
    },
    readdir: (path: FilePath, encoding: unknown, withTypes: boolean) => {
      const entries = calls.listDirectory(path);
      const names = entries.map(([name]) => encodeName(name, encoding));
      return withTypes ? [names, entries.map(([, { kind }]) => KINDS[kind])] : names;
    },
    stat: (path: FilePath, asBigint: unknown, _request: unknown, throwsIfNone: unknown) =>
      statOrNone('stat', path, throwsIfNone, asBigint),
    lstat: (path: FilePath, asBigint: unknown, _request: unknown, throwsIfNone: unknown) =>
      statOrNone('lstat', path, throwsIfNone, asBigint),
    fstat: (descriptor: number, asBigint: unknown) =>
      toStatArray(
        calls.call('fstat', [], () => getStatFields(calls.getOpenFile(descriptor).inode)),
        asBigint === true,
      ),
    statfs: (path: FilePath, asBigint: unknown) => {
      const fields = calls.statFs(path);
      // The fragment size follows the block size, and equals it.
      return toStatArray(fields.toSpliced(2, 0, fields[1]!), asBigint === true);
    },
    link: (from: FilePath, to: FilePath) => {
      calls.link(from, to);
    },
    symlink: (target: FilePath, path: FilePath) => {
      calls.symlink(target, path);
    },
    readlink: (path: FilePath, encoding: unknown) => encodeName(calls.readLink(path), encoding),
    realpath: (path: FilePath, encoding: unknown) => encodeName(calls.realPath(path), encoding),
    copyFile: (from: FilePath, to: FilePath, mode: number) => {
      copyFile(calls, from, to, mode);
    },
    cpSyncCopyDir: (from: FilePath, to: FilePath, ...options: CopyOptions) => {
      copier.copyFolder(from, to, true, ...options);
    },
    // Only `CpDirJob` calls this.
    cpCopyDir: (from: FilePath, to: FilePath, ...options: CopyOptions) => {
      copier.copyFolder(from, to, false, ...options);
    },
    chmod: (path: FilePath, mode: number) => {
      calls.change('chmod', path, { mode });
    },
    fchmod: (descriptor: number, mode: number) => {
      calls.change('fchmod', descriptor, { mode });
    },
    chown: (path: FilePath, uid: number, gid: number) => {
      calls.change('chown', path, { uid, gid });
    },
    fchown: (descriptor: number, uid: number, gid: number) => {
      calls.change('fchown', descriptor, { uid, gid });
    },
    lchown: (path: FilePath, uid: number, gid: number) => {
      calls.change('lchown', path, { uid, gid });
    },
    utimes: (path: FilePath, accessedS: number, modifiedS: number) => {
      calls.setTimes('utime', path, accessedS, modifiedS);
    },
    futimes: (descriptor: number, accessedS: number, modifiedS: number) => {
      calls.setTimes('futime', descriptor, accessedS, modifiedS);
    },
    lutimes: (path: FilePath, accessedS: number, modifiedS: number) => {
      calls.setTimes('lutime', path, accessedS, modifiedS);
    },
  };

  /** Bindings that are always synchronous. */
  const syncCalls: Readonly<Record<string, Call>> = {
    cpSyncCheckPaths: (
      from: FilePath,
      to: FilePath,
      dereference: boolean,
      isRecursive: boolean,
    ) => {
      copier.checkPaths(from, to, dereference, isRecursive);
    },
    cpSyncOverrideFile: (
      from: FilePath,
      to: FilePath,
      mode: number,
      preserveTimestamps: boolean,
    ) => {
      copier.replaceFile(from, to, mode, preserveTimestamps);
    },
    existsSync: (path: FilePath) => calls.getKind(path) !== null,
    internalModuleStat: (...args: unknown[]) => {
      const kind = calls.getKind(args.findLast((one) => typeof one === 'string')!);
      return kind === null ? -2 : kind === 'folder' ? 1 : 0;
    },
    readFileUtf8: (target: FilePath | number, flags: number) =>
      withFile(target, flags, 0o666, (descriptor) => readAll(descriptor).toString()),
    writeFileUtf8: (target: FilePath | number, text: string, flags: number, mode: number) => {
      withFile(target, flags, mode, (descriptor) => {
        writeAll(descriptor, Buffer.from(text));
      });
    },
    rmSync: (path: FilePath, _retries: number, isRecursive: boolean) => {
      // Without `force`, Node.js has already checked that the path exists.
      try {
        calls.stat('lstat', path);
      } catch (error) {
        const { code } = error as { code?: string };
        if (code === 'ENOENT' || code === 'ENOTDIR') return;
        if (code !== 'ELOOP') throw error;
        // The native `rmSync` has no code for this error.
        const name = pathToString(path);
        const message = `, Unknown error: Too many levels of symbolic links '${name}'`;
        throw Object.assign(new Error(message), {
          errno: -4094,
          code: '',
          path: name,
          syscall: 'rm',
        });
      }
      remove(pathToString(path), isRecursive);
    },
  };

  const binding: Record<string, Call> = {
    ...Object.fromEntries(
      Object.entries(asyncCapableCalls).map(([name, make]) => [name, makeAsyncCapable(name, make)]),
    ),
    fsync: sync('fsync'),
    fdatasync: sync('fdatasync'),
    ...Object.fromEntries(
      Object.entries(syncCalls).map(([name, make]) => [name, hideInternalFrames(make)]),
    ),
  };

  class DirHandle {
    readonly #entries: (string | Buffer | number)[];

    constructor(path: FilePath, encoding: unknown) {
      const entries = calls.listDirectory(path, 'opendir');
      this.#entries = entries.flatMap(([name, { kind }]) => [
        encodeName(name, encoding),
        KINDS[kind],
      ]);
    }

    getAsyncId(): number {
      return 0;
    }

    readonly read = makeAsyncCapable('readdir', (_encoding: unknown, count: number) => {
      const part = this.#entries.splice(0, 2 * count);
      return part.length === 0 ? null : part;
    });

    readonly close = makeAsyncCapable('closedir', () => undefined);
  }
  const openFolder = (path: FilePath, encoding: unknown): DirHandle =>
    new DirHandle(path, encoding);

  return {
    fs: {
      ...binding,
      ...createFileJobs(binding),
      FSReqCallback,
      FileHandle,
      kUsePromises: usePromises,
      kFsStatsFieldsNumber: 18,
      statValues: new Float64Array(36),
      bigintStatValues: new BigInt64Array(36),
      StatWatcher: defineStatWatcher(calls),
    },
    fs_dir: { opendir: makeAsyncCapable('opendir', openFolder), opendirSync: openFolder },
    fs_event_wrap: { FSEvent: defineFsEvent(calls) },
  };
}

/**
 * Wraps a binding so that the stack of its errors starts at the caller, like an error from native
 * code.
 */
function hideInternalFrames(make: Call): Call {
  const call: Call = (...args) => {
    try {
      return make(...args);
    } catch (error) {
      if (error instanceof Error && !(error instanceof ProcessExit))
        Error.captureStackTrace(error, call);
      throw error;
    }
  };
  return call;
}

/**
 * Whether `throwIfNoEntry: false` also suppresses ENOTDIR. This depends on the call and the Node.js
 * release, so it is probed on the real `fs`.
 */
const IGNORES_ENOTDIR = { stat: ignoresEnotdir(statSync), lstat: ignoresEnotdir(lstatSync) };

function ignoresEnotdir(stat: typeof statSync): boolean {
  try {
    return (
      AmbientGuard.runUnguarded(() => stat(`${process.execPath}/x`, { throwIfNoEntry: false })) ===
      undefined
    );
  } catch {
    return false;
  }
}

function isNoEntry(syscall: 'stat' | 'lstat', code: string | undefined): boolean {
  return code === 'ENOENT' || (code === 'ENOTDIR' && IGNORES_ENOTDIR[syscall]);
}

function getFileSize(inode: Inode): number {
  return inode.kind === 'file' ? inode.bytes.size : 0;
}

/** Passes the result or error of `make` to the callback. A process exit propagates instead. */
function completeWith(
  make: () => unknown,
  complete: (error: unknown, value?: unknown) => void,
): void {
  let value: unknown;
  try {
    value = make();
  } catch (error) {
    if (error instanceof ProcessExit) throw error;
    complete(error);
    return;
  }
  complete(null, value);
}
