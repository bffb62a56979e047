import { types } from 'node:util';

import type { ProcessContext } from '../process-context.ts';
import type { ThreadGroup, Waiter } from '../worker-threads/thread-group.ts';
import { rejectFeature } from '../built-ins/unsupported-apis.ts';
import { withOverrides } from '../built-ins/with-overrides.ts';
import type { Clocks } from './clocks.ts';
import { findSharedMemory } from './message-clone.ts';
import { serviceGlobal } from '../isolation/service-global.ts';

type Cells = Int32Array | BigInt64Array;

export interface AtomicsDeps {
  readonly context: ProcessContext;
  readonly group: ThreadGroup;
  readonly clocks: Clocks;
  readonly setTimer: typeof setTimeout;
  /** Runs a callback in a later event of this thread. */
  readonly later: (name: string, callback: () => void) => void;
}

/** A thread that reads one value this often in a row is waiting for another thread. */
const MAX_REPEATED_LOADS = 1_000_000;

const getByteOffset = (cells: Cells, index: number): number =>
  cells.byteOffset + index * cells.BYTES_PER_ELEMENT;
const getMemory = (buffer: object): object => findSharedMemory(buffer) ?? buffer;

/** Checks the arguments of a wait as the host does, and compares the cell with `expected`. */
function holds(cells: Cells, index: number, expected: unknown): boolean {
  Atomics.notify(cells as Int32Array, index, 0);
  if (!types.isSharedArrayBuffer(cells.buffer))
    throw new TypeError(`[object ${cells.constructor.name}] is not a shared typed array.`);
  const [converted] = types.isInt32Array(cells)
    ? Int32Array.of(expected as number)
    : BigInt64Array.of(expected as bigint);
  return Atomics.load(cells as Int32Array, index) === converted;
}

/** Creates the `Atomics` of one thread. Its waits take simulated time. */
export function createAtomics({ context, group, clocks, setTimer, later }: AtomicsDeps): Atomics {
  const { waiters } = group;
  const addWaiter = (cells: Cells, index: number, wake: Waiter['wake']): Waiter => {
    const waiter = { memory: cells.buffer, byteOffset: getByteOffset(cells, index), wake };
    waiters.add(waiter);
    return waiter;
  };
  const isShared = ({ buffer }: Cells): boolean =>
    group.threads.size > 0 && findSharedMemory(buffer) !== null;

  const wait = (cells: Cells, index: number, expected: unknown, timeoutMs = Infinity): string => {
    if (!holds(cells, index, expected)) return 'not-equal';
    const forUs = Number.isNaN(timeoutMs) ? Infinity : Math.max(0, Math.ceil(timeoutMs * 1_000));
    if (forUs === 0 || !isShared(cells)) {
      clocks.wait(forUs);
      return 'timed-out';
    }
    if (context !== group.main)
      throw rejectFeature(
        context,
        'Atomics.wait in a worker thread',
        'Use Atomics.waitAsync or a message instead (for piscina, set PISCINA_DISABLE_ATOMICS=1).',
      );
    const waiter = addWaiter(cells, index, () => undefined);
    try {
      group.wait(() => !waiters.has(waiter), forUs);
      return waiters.has(waiter) ? 'timed-out' : 'ok';
    } finally {
      waiters.delete(waiter);
    }
  };
  const waitAsync = (cells: Cells, index: number, expected: unknown, timeoutMs = Infinity) => {
    if (!holds(cells, index, expected)) return { async: false, value: 'not-equal' };
    if (timeoutMs <= 0) return { async: false, value: 'timed-out' };
    const { promise, resolve } = createDirectPromise(context !== group.main);
    const waiter = addWaiter(cells, index, (notifier) => {
      timer?.close();
      if (notifier === context && context === group.main) resolve('ok');
      else
        later('Atomics.notify', () => {
          resolve('ok');
        });
    });
    const timeOut = (): void => {
      waiters.delete(waiter);
      resolve('timed-out');
    };
    const timer = Number.isFinite(timeoutMs) ? setTimer(timeOut, timeoutMs).unref() : null;
    return { async: true, value: promise };
  };
  const notify = (cells: Cells, index: number, count = Infinity): number => {
    // The host throws the error for an invalid argument.
    Atomics.notify(cells as Int32Array, index, 0);
    const [memory, byteOffset] = [getMemory(cells.buffer), getByteOffset(cells, index)];
    const woken = [...waiters]
      .filter((waiter) => getMemory(waiter.memory) === memory && waiter.byteOffset === byteOffset)
      .slice(0, Math.max(0, count));
    for (const waiter of woken) {
      waiters.delete(waiter);
      waiter.wake(context);
    }
    return woken.length;
  };
  const last = { event: -1, index: -1, value: 0, repeats: 0 };
  const load = (cells: Int32Array, index: number): number => {
    const value = Atomics.load(cells, index);
    if (!isShared(cells)) return value;
    const { events: event } = context.host.simulation.trace;
    const isRepeat = last.event === event && last.index === index && last.value === value;
    Object.assign(last, { event, index, value, repeats: isRepeat ? last.repeats + 1 : 0 });
    if (last.repeats < MAX_REPEATED_LOADS) return value;
    throw rejectFeature(
      context,
      'a loop that polls shared memory',
      'Threads take turns between callbacks, so use Atomics.waitAsync or a message instead.',
    );
  };
  return withOverrides(serviceGlobal.Atomics, { wait, waitAsync, notify, load });
}

/**
 * If `isDirect`, `resolve` calls the promise's `then` callbacks itself. A worker can then be woken
 * while the main thread is blocked inside a promise job, where no other job can run.
 */
function createDirectPromise(isDirect: boolean): {
  readonly promise: Promise<string>;
  readonly resolve: (result: string) => void;
} {
  const callbacks: ((result: string) => void)[] = [];
  const promise = new Promise<string>((resolve) => callbacks.push(resolve));
  const then = (onResult: (result: string) => unknown = String): Promise<unknown> =>
    new Promise((resolve, reject) => {
      callbacks.push((result) => {
        try {
          resolve(onResult(result));
        } catch (error) {
          // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors -- any value can be thrown
          reject(error);
        }
      });
    });
  if (isDirect) void Object.defineProperty(promise, 'then', { value: then, configurable: true });
  const resolve = (result: string): void => {
    Reflect.deleteProperty(promise, 'then');
    for (const callback of callbacks) callback(result);
  };
  return { promise, resolve };
}
