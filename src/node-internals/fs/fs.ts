// Overview: The `fs` module of a simulated process. It runs the real JavaScript sources of Node.js
// on replacement bindings, so that options, validation and errors match Node.js. `binding.ts`
// implements the native bindings, `system-calls.ts` manages descriptors and calls the simulated
// file system, and `watch-handles.ts` backs `fs.watch`.

import type * as nodeFs from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';

import { fileBindings } from './binding.ts';
import { processLibrary } from '../library/ground.ts';
import { SystemCalls, type FileSite, type FileUser } from './system-calls.ts';

export type NodeFs = typeof nodeFs;

export interface FsOptions extends Partial<FileUser> {
  /**
   * The `process` object that the library sees. Defaults to the real one with a separate working
   * directory.
   */
  readonly process?: object;
  /** The class that `fs.openAsBlob` creates. */
  readonly Blob?: typeof Blob;
  /** Replacements for modules that the `fs` sources load, such as `timers` and `path`. */
  readonly modules?: Readonly<Record<string, unknown>>;
}

/** Creates the `fs` module of a simulated process. Its `promises` property is `fs/promises`. */
export function fsOf(site: FileSite, options: FsOptions = {}): NodeFs {
  const user: FileUser = {
    cwd: options.cwd ?? (() => '/'),
    umask: options.umask ?? 0o022,
    print:
      options.print ??
      ((_descriptor, bytes) => {
        site.env.log(() => Buffer.from(bytes).toString().trimEnd());
      }),
    ...(options.loop === undefined ? {} : { loop: options.loop }),
  };
  const calls = new SystemCalls(site, user);
  const library = processLibrary({
    bindings: fileBindings(calls),
    modules: {
      path: pathFrom(user),
      timers: timersOf(site),
      'internal/blob': {
        createBlobFromFilePath: (file: string, blobOptions: object) =>
          new (options.Blob ?? Blob)([fs.readFileSync(file)], blobOptions),
      },
      'internal/webstreams/adapters': {
        newReadableStreamFromStreamBase: (
          handle: { fd: number },
          _strategy: unknown,
          { ondone }: { ondone: () => void },
        ) => createFileStream(fs, handle.fd, ondone),
      },
      ...options.modules,
    },
    process: options.process ?? processOf(user, site),
  });
  const fs = library.require('fs') as NodeFs;
  answersInObjects(fs);
  return fs;
}

const STREAM_CHUNK_BYTES = 65_536;

/** `filehandle.readableWebStream()` of Node.js 20, which yields ArrayBuffers. */
function createFileStream(
  fs: NodeFs,
  descriptor: number,
  onDone: () => void,
): ReadableStream<ArrayBuffer> {
  const read = promisify(fs.read);
  return new ReadableStream({
    pull: async (controller) => {
      const chunk = new Uint8Array(STREAM_CHUNK_BYTES);
      const { bytesRead } = await read(descriptor, chunk, 0, chunk.length, null);
      if (bytesRead > 0) {
        controller.enqueue(chunk.buffer.slice(0, bytesRead));
        return;
      }
      controller.close();
      onDone();
    },
    cancel: onDone,
  });
}

/** Returns a `path` module that resolves against the simulated working directory. */
function pathFrom(user: FileUser): typeof path {
  const resolve = (...parts: string[]): string => path.resolve(user.cwd(), ...parts);
  return {
    ...path,
    resolve,
    relative: (from: string, to: string) => path.relative(resolve(from), resolve(to)),
  };
}

function timersOf(site: FileSite): object {
  const setTimeout = (
    then: (...given: unknown[]) => void,
    ms: number,
    ...given: unknown[]
  ): void => {
    const { env } = site;
    env.spawn(
      (function* () {
        yield* env.sleep(Math.max(1, ms) * 1000);
        then(...given);
      })(),
    );
  };
  return { setTimeout };
}

function processOf(user: FileUser, site: FileSite): object {
  return Object.create(process, {
    cwd: { value: () => user.cwd() },
    emitWarning: {
      value: (warning: unknown) => {
        site.env.log(() => String(warning));
      },
    },
  }) as object;
}

/**
 * Makes `util.promisify` resolve to an object for callbacks with two results. The real `promisify`
 * only does that for the real `fs` functions.
 */
function answersInObjects(fs: NodeFs): void {
  const names = {
    read: ['bytesRead', 'buffer'],
    write: ['bytesWritten', 'buffer'],
    readv: ['bytesRead', 'buffers'],
    writev: ['bytesWritten', 'buffers'],
  } as const;
  for (const [name, [count, what]] of Object.entries(names)) {
    const call = fs[name as keyof typeof names] as (...given: unknown[]) => void;
    const value = (...given: unknown[]): Promise<object> =>
      new Promise((resolve, reject) => {
        call(...given, (error: Error | null, counted: number, buffers: unknown) => {
          if (error) reject(error);
          else resolve({ [count]: counted, [what]: buffers });
        });
      });
    Object.defineProperty(call, promisify.custom, { value });
  }
}
