import { FileError, type WatchEventType } from '../../../sim/index.ts';
import type { LoopTask } from '../library/event-loop.ts';
import { toStatArray, getStatFields } from './stat-fields.ts';
import { getErrno } from './system-error.ts';
import { pathToString, type FilePath, type SystemCalls } from './system-calls.ts';

/** The base class of watchers. A watcher keeps the process alive unless it is unref'd. */
class WatchHandle {
  protected readonly task: LoopTask | undefined;

  constructor({ user }: SystemCalls) {
    this.task = user.loop?.task();
  }

  getAsyncId(): number {
    return 0;
  }

  ref(): void {
    this.task?.ref();
  }

  unref(): void {
    this.task?.unref();
  }
}

/** Runs `make` and returns its libuv error number, or 0 on success. */
function captureErrno(make: () => void): number {
  try {
    make();
    return 0;
  } catch (error) {
    if (error instanceof FileError) return getErrno(error.code);
    throw error;
  }
}

type OnChange = (status: number, change: WatchEventType, name: string | Buffer) => void;

/** Defines the native handle behind `fs.watch`. Each change is delivered in a separate event. */
export function defineFsEvent(calls: SystemCalls): new () => WatchHandle {
  return class FSEvent extends WatchHandle {
    onchange: OnChange | null = null;
    initialized = false;
    #stop: (() => void) | null = null;

    constructor() {
      super(calls);
    }

    start(path: FilePath, isPersistent: boolean, isRecursive: boolean, encoding: unknown): number {
      return captureErrno(() => {
        const { inode, name: watchedName } = calls.find(path);
        // Each delivery has a random delay, but the changes must arrive in order.
        const unread: [change: WatchEventType, name: Buffer][] = [];
        const deliverOldest = (): void => {
          const [change, name] = unread.shift()!;
          if (this.#stop !== null)
            this.onchange?.(
              0,
              change,
              encoding === 'buffer' ? name : name.toString(encoding as BufferEncoding),
            );
        };
        const notify = (change: WatchEventType, name: string): void => {
          if (!calls.files.isRunning(calls.env)) return;
          const [last, bytes] = [unread.at(-1), Buffer.from(name || watchedName)];
          // inotify merges a change with an identical one that has not been read yet.
          if (change === 'change' && last?.[0] === change && last[1].equals(bytes)) return;
          unread.push([change, bytes]);
          calls.files.scheduleCall('watch', deliverOldest);
        };
        this.#stop = calls.files.system.watches.add({ inode, isRecursive, notify });
        this.initialized = true;
        if (!isPersistent) this.unref();
        this.task?.begin('FSEventWrap');
        calls.files.markAsyncWork();
      });
    }

    close(): void {
      this.#stop?.();
      this.#stop = null;
      this.initialized = false;
      this.task?.end();
    }
  };
}

type OnStat = (status: number, now: ArrayLike<number | bigint>) => void;
const FIELDS = 18;
const NO_FIELDS: readonly number[] = Array.from({ length: FIELDS }, () => 0);

/** Defines the native handle behind `fs.watchFile`, which polls the file with `stat`. */
export function defineStatWatcher(calls: SystemCalls): new (asBigint: boolean) => WatchHandle {
  return class StatWatcher extends WatchHandle {
    onchange: OnStat | null = null;
    readonly #asBigint: boolean;
    #isOpen = false;
    #last: { readonly status: number; readonly fields: readonly number[] } | null = null;

    constructor(asBigint: boolean) {
      super(calls);
      this.#asBigint = asBigint;
    }

    start(path: FilePath, intervalMs: number): number {
      this.#isOpen = true;
      this.task?.begin('StatWatcher');
      calls.files.markAsyncWork();
      this.#poll(pathToString(path), intervalMs);
      return 0;
    }

    close(): void {
      this.#isOpen = false;
      this.task?.end();
    }

    #poll(path: string, intervalMs: number): void {
      const poll = (): void => {
        if (!this.#isOpen) return;
        let fields = NO_FIELDS;
        const status = captureErrno(() => {
          fields = getStatFields(calls.find(path).inode);
        });
        const last = this.#last;
        this.#last = { status, fields };
        calls.files.scheduleCall('watchFile', poll, Math.max(1, intervalMs) * 1000);
        const isSame = last?.status === status && isUnchanged(last.fields, fields);
        if (isSame || (last === null && status === 0)) return;
        const both = [...fields, ...(last?.fields ?? NO_FIELDS)];
        this.onchange?.(status, toStatArray(both, this.#asBigint));
      };
      calls.files.scheduleCall('watchFile', poll);
    }
  };
}

/** The indexes of the access time, which does not count as a change. */
const ACCESSED = [10, 11];

function isUnchanged(one: readonly number[], other: readonly number[]): boolean {
  return one.every((value, at) => ACCESSED.includes(at) || value === other[at]);
}
