import { countLeading, getOrCreate } from '../../../util/index.ts';
import { NO_VALUE, type Memory } from './memory.ts';

/** The clocks take 4 bytes for each step and chain. */
export const MAX_CLOCK_ENTRIES = 1 << 24;
const NONE = -1;

/** Writes by chain, each list in ascending order. */
type Writes = Map<number, number[]>;

/**
 * Whether some read has no possible writer, which violates weak causal consistency and every
 * stronger level. False proves nothing.
 *
 * Whichever write a read returned, its causal past includes what the pasts of all candidates share.
 * A candidate is ruled out if it follows the read, or if that past has a write that overwrote it.
 * Fewer candidates share more, so this repeats until nothing changes or `maxWork` is spent.
 */
export function hasUnexplainedRead(memory: Memory, maxWork: number): boolean {
  if (memory.steps * memory.chains > MAX_CLOCK_ENTRIES) return false;
  const pasts = new CertainPasts(memory);
  const steps = Array.from(memory.invoke.keys()).sort(
    (a, b) => memory.invoke[a]! - memory.invoke[b]! || a - b,
  );
  for (let changes = -1; changes < pasts.changes;) {
    ({ changes } = pasts);
    for (const step of steps) {
      if (!pasts.extend(step)) return true;
      if (pasts.work > maxWork) return false;
    }
  }
  return false;
}

/** For each step, the steps that precede it under every reads-from relation, as a vector clock. */
class CertainPasts {
  changes = 0;
  work = 0;
  readonly #memory: Memory;
  /** The last step of each chain in the past of a step, which includes the step itself. */
  readonly #clocks: Int32Array;
  readonly #writesToKey: Writes[];
  readonly #writesOfValue: Map<number, Writes>[];

  constructor(memory: Memory) {
    const { steps, chains, chain, keys, key, write } = memory;
    this.#memory = memory;
    this.#clocks = new Int32Array(steps * chains).fill(NONE);
    this.#writesToKey = Array.from({ length: keys }, (): Writes => new Map());
    this.#writesOfValue = Array.from({ length: keys }, () => new Map<number, Writes>());
    for (let step = 0; step < steps; step += 1) {
      this.#getClock(step)[chain[step]!] = step;
      if (write[step] === NO_VALUE) continue;
      const ofValue = getOrCreate(
        this.#writesOfValue[key[step]!]!,
        write[step]!,
        (): Writes => new Map(),
      );
      for (const writes of [this.#writesToKey[key[step]!]!, ofValue])
        getOrCreate(writes, chain[step]!, (): number[] => []).push(step);
    }
  }

  /** Adds what is certain to the past of a step. Returns false if it is a read without a writer. */
  extend(step: number): boolean {
    const { byEnd, pastStart, pastEnd, read, optional, key, chain, initial } = this.#memory;
    for (let at = pastStart[step]!; at < pastEnd[step]!; at += 1)
      this.#join(step, this.#getClock(byEnd[at]!));
    // A compare-and-set with an unknown outcome may never have read.
    if (read[step] === NO_VALUE || optional[step] === 1) return true;
    const overwritten = this.#findOverwritten(step);
    if (overwritten === undefined && read[step] === initial) return true;
    let shared: Int32Array | undefined;
    for (const [at, writes] of this.#writesOfValue[key[step]!]!.get(read[step]!) ?? []) {
      // Later candidates in the same chain have the past of the first one, and more.
      const first = writes[countThrough(writes, overwritten?.[at] ?? NONE)];
      if (first === undefined) continue;
      const past = this.#getClock(first);
      if (past[chain[step]!]! >= step) continue;
      shared = shared?.map((last, other) => Math.min(last, past[other]!)) ?? past;
    }
    if (shared !== undefined) this.#join(step, shared);
    return shared !== undefined;
  }

  /**
   * Returns the last step of each chain that precedes a write of the key in the past of `read`.
   * Returns undefined if that past has no such write.
   */
  #findOverwritten(read: number): Int32Array | undefined {
    const past = this.#getClock(read);
    const { key, chain } = this.#memory;
    let overwritten: Int32Array | undefined;
    for (const [at, writes] of this.#writesToKey[key[read]!]!) {
      const last = writes[countThrough(writes, at === chain[read] ? read - 1 : past[at]!) - 1];
      if (last === undefined) continue;
      const before = overwritten;
      overwritten = this.#getClock(last).map((step, other) =>
        Math.max(other === at ? last - 1 : step, before?.[other] ?? NONE),
      );
    }
    return overwritten;
  }

  #join(step: number, other: Int32Array): void {
    const past = this.#getClock(step);
    for (let at = 0; at < past.length; at += 1) {
      if (other[at]! <= past[at]!) continue;
      past[at] = other[at]!;
      this.changes += 1;
    }
  }

  #getClock(step: number): Int32Array {
    const { chains } = this.#memory;
    this.work += chains;
    return this.#clocks.subarray(step * chains, (step + 1) * chains);
  }
}

const countThrough = (steps: readonly number[], last: number): number =>
  countLeading(steps, (step) => step <= last);
