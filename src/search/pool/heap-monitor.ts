import { getHeapStatistics } from 'node:v8';

import { OUT_OF_HEAP_CODE } from './isolated-worker.ts';

const MB = 1 << 20;
/**
 * Fractions of the heap space that was free after the first run. They differ so that a collection
 * is not forced after every run.
 */
const COLLECT_AT = 0.6;
const FULL_AT = 0.4;

/**
 * Returns how much long-lived memory a thread may use. V8's own limit includes the young
 * generation, which cannot hold a leak.
 */
function getHeapLimitBytes(): number {
  const flags = [process.env['NODE_OPTIONS'] ?? '', ...process.execArgv].join(' ');
  const sizeMb = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1];
  const limitBytes = getHeapStatistics().heap_size_limit;
  return sizeMb === undefined ? limitBytes : Math.min(limitBytes, Number(sizeMb) * MB);
}

/** Returns the message that `what` exhausted the heap of a new worker, with the possible fixes. */
export function describeHeapExhaustion(what: string): string {
  const limitMb = Math.round(getHeapLimitBytes() / MB);
  return (
    `${what} exhausted the ${limitMb} MB heap of a new worker. Look for memory that grows without bound, ` +
    `shorten the run, or raise the limit: NODE_OPTIONS=--max-old-space-size=${2 * limitMb}`
  );
}

export function isOutOfHeap(error: Error): boolean {
  return (error as NodeJS.ErrnoException).code === OUT_OF_HEAP_CODE;
}

/**
 * Detects that this thread's heap is filling up, while there is still time to stop. Running out is
 * worse: V8 first collects garbage for a long time, and the main thread cannot survive it.
 */
export class HeapMonitor {
  readonly #limitBytes = getHeapLimitBytes();
  #baselineBytes: number | null = null;

  /** This check is cheap, but counts garbage too. Call it after each run. */
  isHigh(): boolean {
    return this.#measureGrowth() > COLLECT_AT;
  }

  /** Returns true if heap use is still high after a full garbage collection. */
  async isNearlyFull(): Promise<boolean> {
    await collectGarbage();
    return this.#measureGrowth() > FULL_AT;
  }

  #measureGrowth(): number {
    const usedBytes = getHeapStatistics().used_heap_size;
    this.#baselineBytes ??= usedBytes;
    return (usedBytes - this.#baselineBytes) / Math.max(MB, this.#limitBytes - this.#baselineBytes);
  }
}

async function collectGarbage(): Promise<void> {
  if (!process.features.inspector) return;
  const { Session } = await import('node:inspector/promises');
  const session = new Session();
  // A pending inspector request does not keep the event loop alive.
  const keepAlive = setInterval(() => undefined, 1_000);
  session.connect();
  try {
    await session.post('HeapProfiler.collectGarbage');
    // Disconnecting from within the inspector's own callback deadlocks.
    await new Promise((resolve) => setImmediate(resolve));
  } finally {
    session.disconnect();
    clearInterval(keepAlive);
  }
}
