import { buildAdjacency } from '../../transactions/components.ts';
import { gather, selectIndices } from '../columns.ts';
import { NO_VALUE, type Memory } from './memory.ts';

/**
 * An index of writes by key and chain, for finding the latest earlier write by binary search. A
 * "run" is the writes of one chain to one key, in program order.
 */
export class KeyWriters {
  /** The writes, sorted by key, then by chain, then by program order. */
  readonly #steps: Int32Array;
  /** Run i occupies `#steps[#runStart[i]] .. #steps[#runStart[i + 1] - 1]`. */
  readonly #runStart: Int32Array;
  readonly #runChain: Int32Array;
  /** Key k has the runs `#keyRuns[k] .. #keyRuns[k + 1] - 1`. */
  readonly #keyRuns: Int32Array;
  readonly #runOf: Int32Array;

  constructor(memory: Memory) {
    const { steps, keys, key, write, chain } = memory;
    const all = selectIndices(steps, (step) => write[step] !== NO_VALUE);
    const byChain = gather(all, buildAdjacency(memory.chains, gather(chain, all)).edges);
    const { start, edges } = buildAdjacency(keys, gather(key, byChain));
    this.#steps = gather(byChain, edges);
    const runStart: number[] = [];
    const runChain: number[] = [];
    this.#keyRuns = new Int32Array(keys + 1);
    let index = 0;
    for (let k = 0; k < keys; k += 1) {
      this.#keyRuns[k] = runStart.length;
      for (let last = -1; index < start[k + 1]!; index += 1) {
        const p = chain[this.#steps[index]!]!;
        if (p === last) continue;
        runStart.push(index);
        runChain.push(p);
        last = p;
      }
    }
    this.#runOf = new Int32Array(steps).fill(-1);
    this.#keyRuns[keys] = runStart.length;
    runStart.push(all.length);
    this.#runStart = Int32Array.from(runStart);
    this.#runChain = Int32Array.from(runChain);
    for (let run = 0; run < runChain.length; run += 1)
      for (let at = runStart[run]!; at < runStart[run + 1]!; at += 1)
        this.#runOf[this.#steps[at]!] = run;
  }

  /** The number of (key, chain) pairs that have a write. */
  get runs(): number {
    return this.#runChain.length;
  }

  /** Returns the run (the key and chain) to which a write belongs. */
  getRun(write: number): number {
    return this.#runOf[write]!;
  }

  firstRun(key: number): number {
    return this.#keyRuns[key]!;
  }

  /** Returns the exclusive end of the key's range of runs. */
  endRun(key: number): number {
    return this.#keyRuns[key + 1]!;
  }

  getFirstWrite(run: number): number {
    return this.#steps[this.#runStart[run]!]!;
  }

  /** Returns the run of a key and a chain, or -1. */
  findRun(key: number, chain: number): number {
    let low = this.firstRun(key);
    let high = this.endRun(key);
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#runChain[middle] === chain) return middle;
      if (this.#runChain[middle]! < chain) low = middle + 1;
      else high = middle;
    }
    return -1;
  }

  /** Returns the last write of the run whose step is less than `bound`, or -1. */
  lastBefore(run: number, bound: number): number {
    let low = this.#runStart[run]!;
    let high = this.#runStart[run + 1]!;
    const start = low;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#steps[middle]! < bound) low = middle + 1;
      else high = middle;
    }
    return low === start ? -1 : this.#steps[low - 1]!;
  }
}
