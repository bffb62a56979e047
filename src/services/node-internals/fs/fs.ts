// Overview: The `fs` module of a simulated process. It runs the real JavaScript sources of Node.js
// on replacement bindings, so that options, validation and errors match Node.js. `binding.ts`
// implements the native bindings, `system-calls.ts` manages descriptors and calls the simulated
// file system, and `watch-handles.ts` backs `fs.watch`.

import type * as nodeFs from 'node:fs';
import { Interface } from 'node:readline';
import { promisify } from 'node:util';

import { createFileBindings } from './binding.ts';
import { openFileBlob } from './file-blob.ts';
import { createProcessLibrary } from '../library/process-library.ts';
import { SystemCalls, type FileContext, type FileProcess } from './system-calls.ts';
import { createPathModule } from './posix-modules.ts';

export type NodeFs = typeof nodeFs;

export interface FsOptions extends Partial<FileProcess> {
  /**
   * The `process` object that the library sees. Defaults to the real one with a separate working
   * directory.
   */
  readonly process?: object;
  /** The primordials that read the clock. */
  readonly language: Readonly<Record<string, unknown>>;
  /** Replacements for modules that the `fs` sources load, such as `timers` and `path`. */
  readonly modules?: Readonly<Record<string, unknown>>;
}

/** Creates the `fs` module of a simulated process. Its `promises` property is `fs/promises`. */
export function createFs(context: FileContext, options: FsOptions): NodeFs {
  const user: FileProcess = {
    cwd: options.cwd ?? (() => '/'),
    umask: options.umask ?? 0o022,
    print:
      options.print ??
      ((_descriptor, bytes) => {
        context.env.log(() => Buffer.from(bytes).toString().trimEnd());
      }),
    ...(options.loop === undefined ? {} : { loop: options.loop }),
  };
  const calls = new SystemCalls(context, user);
  const library = createProcessLibrary({
    bindings: createFileBindings(calls),
    modules: {
      path: createPathModule(() => user.cwd()),
      timers: createTimersModule(context),
      // `readLines()` uses no time, and needs no class of the process.
      'internal/readline/interface': { Interface },
      'internal/blob': {
        createBlobFromFilePath: (file: string, blobOptions: object) =>
          openFileBlob(fs, file, blobOptions),
      },
      ...options.modules,
    },
    language: options.language,
    process: options.process ?? createProcessObject(user, context),
  });
  const fs = library.require('fs') as NodeFs;
  addCustomPromisify(fs);
  return fs;
}

function createTimersModule(context: FileContext): object {
  const setTimeout = (
    callback: (...args: unknown[]) => void,
    ms: number,
    ...args: unknown[]
  ): void => {
    const { env } = context;
    env.spawn(
      (function* () {
        yield* env.sleep(Math.max(1, ms) * 1000);
        callback(...args);
      })(),
    );
  };
  return { setTimeout };
}

function createProcessObject(user: FileProcess, context: FileContext): object {
  return Object.create(process, {
    cwd: { value: () => user.cwd() },
    emitWarning: {
      value: (warning: unknown) => {
        context.env.log(() => String(warning));
      },
    },
  }) as object;
}

/**
 * Makes `util.promisify` resolve to an object for callbacks with two results. The real `promisify`
 * only does that for the real `fs` functions.
 */
function addCustomPromisify(fs: NodeFs): void {
  const names = {
    read: ['bytesRead', 'buffer'],
    write: ['bytesWritten', 'buffer'],
    readv: ['bytesRead', 'buffers'],
    writev: ['bytesWritten', 'buffers'],
  } as const;
  for (const [name, [count, bufferKey]] of Object.entries(names)) {
    const call = fs[name as keyof typeof names] as (...args: unknown[]) => void;
    const value = (...args: unknown[]): Promise<object> =>
      new Promise((resolve, reject) => {
        call(...args, (error: Error | null, counted: number, buffers: unknown) => {
          if (error) reject(error);
          else resolve({ [count]: counted, [bufferKey]: buffers });
        });
      });
    Object.defineProperty(call, promisify.custom, { value });
  }
}
