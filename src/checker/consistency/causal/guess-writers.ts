// Overview: Guesses the write that each read returned, if values repeat. Deletes are the usual cause:
// a read of an absent key fits the initial state and every delete. The choices that take part in a
// violation become less attractive for the next guess (the breakout method; Morris 1993). Only the
// exact check accepts a guess, so a bad one costs nothing but time.

import { countLeading, getOrCreate } from '../../../util/index.ts';
import { NO_VALUE, type Memory } from './memory.ts';
import { MAX_CLOCK_ENTRIES } from './possible-writers.ts';
import { INITIAL, READS_NOTHING, THIN_AIR, toExecution, type Execution } from './reads-from.ts';
import { listSteps, type Violation } from './violation.ts';

/** Writes by chain, each list in ascending order. */
type Writes = Map<number, number[]>;

/** An overwritten writer counts as much as this many penalties. */
const LAST_RESORT_PENALTIES = 3;

export class WriterGuesser {
  /** The number of reads that have several possible writers. */
  readonly choices: number;
  readonly #memory: Memory;
  /** Writes by invocation and reads by completion, so that a read follows its likely writers. */
  readonly #order: readonly number[];
  readonly #writesToKey: Writes[];
  readonly #writesOfValue: Map<number, Writes>[];
  /** The position of each step in its chain, from 1. */
  readonly #position: Int32Array;
  /** For each step and chain, the last position in the step's past, which includes the step. */
  readonly #clocks: Int32Array;
  readonly #from: Int32Array;
  /** For each read and writer, the number of violations that had this pair. */
  readonly #penalties = new Map<number, Map<number, number>>();

  /** Returns undefined if the clocks would take too much memory. */
  static of(memory: Memory): WriterGuesser | undefined {
    return memory.steps * memory.chains > MAX_CLOCK_ENTRIES ? undefined : new WriterGuesser(memory);
  }

  private constructor(memory: Memory) {
    const { steps, chains, chain, keys, key, read, write } = memory;
    this.#memory = memory;
    this.#clocks = new Int32Array(steps * chains);
    this.#from = new Int32Array(steps);
    const lengths = new Int32Array(chains);
    this.#position = chain.map((at) => (lengths[at]! += 1));
    this.#writesToKey = Array.from({ length: keys }, (): Writes => new Map());
    this.#writesOfValue = Array.from({ length: keys }, () => new Map<number, Writes>());
    for (let step = 0; step < steps; step += 1) {
      if (write[step] === NO_VALUE) continue;
      const ofValue = getOrCreate(
        this.#writesOfValue[key[step]!]!,
        write[step]!,
        (): Writes => new Map(),
      );
      for (const writes of [this.#writesToKey[key[step]!]!, ofValue])
        getOrCreate(writes, chain[step]!, (): number[] => []).push(step);
    }
    this.#order = [...chain.keys()].sort((a, b) => this.#getTime(a) - this.#getTime(b) || a - b);
    this.choices = this.#order.filter(
      (step) => read[step] !== NO_VALUE && this.#findOnlyWriter(step) === undefined,
    ).length;
  }

  guess(): Execution {
    const { byEnd, pastStart, pastEnd, read, chain } = this.#memory;
    this.#clocks.fill(0);
    this.#from.fill(READS_NOTHING);
    for (const step of this.#order) {
      for (let at = pastStart[step]!; at < pastEnd[step]!; at += 1) this.#join(step, byEnd[at]!);
      if (read[step] !== NO_VALUE) {
        const writer = this.#findOnlyWriter(step) ?? this.#chooseWriter(step);
        this.#from[step] = writer;
        if (writer >= 0) this.#join(step, writer);
      }
      this.#getClock(step)[chain[step]!] = this.#position[step]!;
    }
    return toExecution(this.#memory, this.#from.slice());
  }

  /** Call this with the violation of the last guess. */
  penalize({ memory }: Execution, violation: Violation): void {
    const operations = new Set(listSteps(violation).map((step) => memory.operation[step]!));
    this.#memory.operation.forEach((operation, step) => {
      if (!operations.has(operation)) return;
      const penalties = getOrCreate(this.#penalties, step, () => new Map<number, number>());
      const writer = this.#from[step]!;
      penalties.set(writer, (penalties.get(writer) ?? 0) + 1);
    });
  }

  #getCandidates(step: number): Writes | undefined {
    const { key, read } = this.#memory;
    return this.#writesOfValue[key[step]!]!.get(read[step]!);
  }

  #findOnlyWriter(step: number): number | undefined {
    const isInitial = this.#memory.read[step] === this.#memory.initial;
    const candidates = this.#getCandidates(step);
    if (candidates === undefined) return isInitial ? INITIAL : THIN_AIR;
    if (isInitial || candidates.size > 1) return undefined;
    const [writes] = candidates.values();
    return writes!.length === 1 ? writes![0] : undefined;
  }

  /**
   * Prefers, in this order, a writer with few penalties, one that began after the writes in the
   * read's past, and one that adds little to that past.
   */
  #chooseWriter(step: number): number {
    const { steps, chains, key, read, initial, invoke } = this.#memory;
    const past = this.#getClock(step);
    const overwritten = new Int32Array(chains);
    let newest = -1;
    for (const [at, writes] of this.#writesToKey[key[step]!]!) {
      const last = writes[this.#countThrough(writes, past[at]!) - 1];
      if (last === undefined) continue;
      newest = Math.max(newest, invoke[last]!);
      this.#getClock(last).forEach((position, other) => {
        overwritten[other] = Math.max(overwritten[other]!, other === at ? position - 1 : position);
      });
    }
    const isInitial = read[step] === initial;
    if (isInitial && newest < 0) return INITIAL;
    let best = THIN_AIR;
    let bestCost = Infinity;
    const consider = (writer: number, cost: number): void => {
      const total = cost + 2 * steps * (this.#penalties.get(step)?.get(writer) ?? 0);
      if (writer !== step && total < bestCost) [best, bestCost] = [writer, total];
    };
    // A causal model rejects an overwritten writer, but its violation shows which choice to undo.
    const lastResort = LAST_RESORT_PENALTIES * 2 * steps;
    for (const [at, writes] of this.#getCandidates(step)!) {
      const first = this.#countThrough(writes, overwritten[at]!);
      if (first > 0)
        consider(writes[first - 1]!, lastResort + steps / (2 + invoke[writes[first - 1]!]!));
      for (let index = first; index < writes.length; index += 1) {
        const writer = writes[index]!;
        if (this.#getTime(writer) > this.#getTime(step)) {
          consider(writer, 2 * lastResort);
          break;
        }
        consider(writer, (invoke[writer]! < newest ? steps : 0) + this.#countAdded(past, writer));
      }
    }
    if (isInitial) consider(INITIAL, lastResort + steps);
    return best;
  }

  #countAdded(past: Int32Array, writer: number): number {
    const offset = writer * past.length;
    let added = 0;
    for (let at = 0; at < past.length; at += 1)
      added += Math.max(0, this.#clocks[offset + at]! - past[at]!);
    return added;
  }

  #countThrough(writes: readonly number[], position: number): number {
    return countLeading(writes, (write) => this.#position[write]! <= position);
  }

  #getTime(step: number): number {
    const { read, optional, invoke, complete } = this.#memory;
    return read[step] === NO_VALUE || optional[step] === 1 ? invoke[step]! : complete[step]!;
  }

  #join(step: number, other: number): void {
    const { chains } = this.#memory;
    const clocks = this.#clocks;
    for (let at = 0; at < chains; at += 1)
      clocks[step * chains + at] = Math.max(
        clocks[step * chains + at]!,
        clocks[other * chains + at]!,
      );
  }

  #getClock(step: number): Int32Array {
    const { chains } = this.#memory;
    return this.#clocks.subarray(step * chains, (step + 1) * chains);
  }
}
