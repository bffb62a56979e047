/** The part of the engine that the C runtime works on. */
interface Heap {
  growTo(sizeBytes: number): boolean;
  writeInt(address: number, value: number): void;
}

const MS_PER_DAY = 86_400_000;

/**
 * The functions that SQLite's C runtime needs besides the VFS. The environment is empty, and local
 * time is UTC, as everywhere in the simulation.
 */
export function createSystemImports(heap: Heap): object {
  return {
    emscripten_get_heap_max: () => 2 ** 31,
    emscripten_resize_heap: (sizeBytes: number) => Number(heap.growTo(sizeBytes >>> 0)),
    environ_sizes_get: (count: number, size: number) => {
      heap.writeInt(count, 0);
      heap.writeInt(size, 0);
    },
    environ_get: () => 0,
    _tzset_js: () => 0,
    _localtime_js: (timeS: bigint, struct: number) => {
      for (const [index, field] of splitTime(Number(timeS) * 1_000).entries())
        heap.writeInt(struct + 4 * index, field);
    },
  };
}

/** Returns the fields of a `struct tm`. */
function splitTime(timeMs: number): number[] {
  const date = new Date(timeMs);
  const year = date.getUTCFullYear();
  const dayOfYear = Math.floor((timeMs - Date.UTC(year, 0, 1)) / MS_PER_DAY);
  const time = [date.getUTCSeconds(), date.getUTCMinutes(), date.getUTCHours()];
  const day = [date.getUTCDate(), date.getUTCMonth(), year - 1900, date.getUTCDay(), dayOfYear];
  const [isSummerTime, offsetS] = [0, 0];
  return [...time, ...day, isSummerTime, offsetS];
}
