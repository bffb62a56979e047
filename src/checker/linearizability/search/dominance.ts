import { bitCount } from './bit-count.ts';
import { ConfigTable } from './config-table.ts';
import type { CrashTable } from './crash-table.ts';
import { CRASH, STATE, USED } from './open-operations.ts';

/**
 * The maximum number of dominance tests per configuration. The limit saves time and does not affect
 * the verdict.
 */
const MAX_COMPARISONS = 128;
const BYTES_PER_GROUP = 64;
const NONE = -1;

/**
 * Copies the configurations that no other one dominates. `a` dominates `b` if they have the same
 * state, `a` has used no more crashed operations, and each open operation has the same or a better
 * status in `a`. Spared is better than both used and free, which are incomparable (see
 * `JitEngine`).
 */
export function keepUndominated(
  from: ConfigTable,
  to: ConfigTable,
  words: number,
  crash: CrashTable,
): void {
  const { data, stride, count } = from;
  to.clear();
  if (count === 1) {
    to.add(data, 0);
    return;
  }
  const score = new Int32Array(count);
  const order: number[] = [];
  for (let id = 0; id < count; id++) {
    let sum = crash.total(data[id * stride + CRASH]!);
    for (let w = 0; w < words; w++) {
      sum += bitCount(data[id * stride + USED + w]!);
      sum -= bitCount(data[id * stride + USED + words + w]!);
    }
    score[id] = sum;
    order.push(id);
  }
  order.sort(
    (a, b) =>
      data[a * stride + STATE]! - data[b * stride + STATE]! || score[a]! - score[b]! || a - b,
  );
  let first = 0;
  let state = -1;
  for (const id of order) {
    const base = id * stride;
    if (data[base + STATE] !== state || to.count === 0) {
      state = data[base + STATE]!;
      first = to.count;
    }
    const last = Math.min(to.count, first + MAX_COMPARISONS);
    let dominated = false;
    for (let other = first; other < last && !dominated; other++)
      dominated = dominates(to.data, other * stride, data, base, words, crash);
    if (!dominated) to.add(data, base);
  }
}

function dominates(
  a: Int32Array,
  aBase: number,
  b: Int32Array,
  bBase: number,
  words: number,
  crash: CrashTable,
): boolean {
  for (let w = 0; w < words; w++) {
    const usedA = a[aBase + USED + w]!;
    const sparedA = a[aBase + USED + words + w]!;
    const usedB = b[bBase + USED + w]!;
    const sparedB = b[bBase + USED + words + w]!;
    if (((sparedB & ~sparedA) | (usedA & ~usedB) | (usedB & ~(usedA | sparedA))) !== 0)
      return false;
  }
  return crash.atMost(a[aBase + CRASH]!, b[bBase + CRASH]!);
}

/**
 * Dominance for a search that finds configurations one at a time. It compares those that differ
 * only in the crashed operations that they have used.
 */
export class CrashDominance {
  readonly #crash: CrashTable;
  /** The records without their crash vectors. */
  readonly #groups: ConfigTable;
  /** Each group has a linked list in `#vectors`, because an array for each would burden the heap. */
  readonly #newest: number[] = [];
  readonly #previous: number[] = [];
  readonly #vectors: number[] = [];

  constructor(stride: number, crash: CrashTable) {
    this.#crash = crash;
    this.#groups = new ConfigTable(stride);
  }

  get bytes(): number {
    return this.#groups.bytes + BYTES_PER_GROUP * this.#groups.count;
  }

  /** Returns false if an earlier record dominates this one. */
  add(record: Int32Array): boolean {
    const vector = record[CRASH]!;
    record[CRASH] = 0;
    const group = this.#groups.intern(record, 0);
    record[CRASH] = vector;
    let count = 0;
    const newest = group < this.#newest.length ? this.#newest[group]! : NONE;
    for (let at = newest; at !== NONE; at = this.#previous[at]!, count++)
      if (this.#crash.atMost(this.#vectors[at]!, vector)) return false;
    if (count < MAX_COMPARISONS) {
      this.#newest[group] = this.#vectors.length;
      this.#vectors.push(vector);
      this.#previous.push(newest);
    }
    return true;
  }
}
