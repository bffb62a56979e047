import type { Clocks } from './clocks.ts';
import { withOverrides } from '../built-ins/with-overrides.ts';

type Cells = Int32Array | BigInt64Array;

interface Waiter {
  readonly buffer: ArrayBufferLike;
  readonly byteOffset: number;
  readonly wake: (result: string) => void;
}

const locate = (cells: Cells, index: number): Omit<Waiter, 'wake'> => ({
  buffer: cells.buffer,
  byteOffset: cells.byteOffset + index * cells.BYTES_PER_ELEMENT,
});

/**
 * Creates an `Atomics` whose waits take simulated time. A process has one thread, so a blocking
 * wait always times out.
 */
export function createAtomics(clocks: Clocks, setTimer: typeof setTimeout): Atomics {
  const waiters = new Set<Waiter>();

  const wait = (cells: Cells, index: number, expected: unknown, timeoutMs = Infinity): string => {
    if (Atomics.load(cells as Int32Array, index) !== expected) return 'not-equal';
    const forUs = Math.max(0, Math.ceil(timeoutMs * 1_000));
    clocks.wait(Number.isNaN(forUs) ? Infinity : forUs);
    return 'timed-out';
  };
  const waitAsync = (cells: Cells, index: number, expected: unknown, timeoutMs = Infinity) => {
    if (Atomics.load(cells as Int32Array, index) !== expected)
      return { async: false, value: 'not-equal' };
    if (timeoutMs <= 0) return { async: false, value: 'timed-out' };
    const value = new Promise<string>((resolve) => {
      const wake = (result: string): void => {
        waiters.delete(waiter);
        resolve(result);
      };
      const waiter = { ...locate(cells, index), wake };
      waiters.add(waiter);
      if (Number.isFinite(timeoutMs)) setTimer(wake, timeoutMs, 'timed-out').unref();
    });
    return { async: true, value };
  };
  const notify = (cells: Cells, index: number, count = Infinity): number => {
    const { buffer, byteOffset } = locate(cells, index);
    const woken = [...waiters]
      .filter((waiter) => waiter.buffer === buffer && waiter.byteOffset === byteOffset)
      .slice(0, Math.max(0, count));
    for (const { wake } of woken) wake('ok');
    return woken.length;
  };
  return withOverrides(Atomics, { wait, waitAsync, notify });
}
