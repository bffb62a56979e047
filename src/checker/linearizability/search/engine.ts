import { ConfigTable } from './config-table.ts';
import { CrashTable } from './crash-table.ts';
import { IMPOSSIBLE } from './machine.ts';
import type { Machine } from './machine.ts';
import { CRASH, lowestSlot, STATE, USED } from './open-operations.ts';
import type { OpenOperations } from './open-operations.ts';
import { RegisterGoals } from './register-goals.ts';

/** Receives each configuration that survives a completion, and (when tracing) the operations used for it, in order. */
export type Found = (config: Int32Array, used: readonly number[]) => void;

const UNTRACED: readonly number[] = [];

/**
 * The moves that all searches share: just-in-time linearization (Lowe 2017). A configuration is what one partial
 * linearization leaves behind: the object's state, and for each open operation whether it is
 *   - free: not linearized yet;
 *   - used: linearized, and its effect was needed;
 *   - spared: it can be said to have been linearized already at a point where it changed nothing (it preserves the state
 *     there, or is overwritten at once), yet may still be used later. Spared is never worse than used or free.
 * When an operation completes, configurations in which it is free are extended by open operations, in every order that
 * can matter, until it is not. Crashed operations have no completion; equal ones are used in order of invocation.
 */
export class JitEngine implements OpenOperations {
  readonly machine: Machine;
  readonly words: number;
  readonly stride: number;
  readonly crash = new CrashTable();
  /** Configurations generated so far: the measure of work. */
  work = 0;
  readonly pending: Int32Array;
  readonly slotOp: number[] = [];
  readonly slotAction: number[] = [];
  /** Per slot: the position of the completion, as far as it is known. */
  readonly slotDeadline: number[] = [];
  /** Per slot: whether the operation may be left out altogether. */
  readonly slotOptional: boolean[] = [];
  readonly crashActions: number[] = [];
  readonly crashAvailable: number[] = [];
  /** Operations of each crashed kind, in order of invocation. */
  readonly crashOps: number[][] = [];
  readonly #crashKinds = new Map<number, number>();
  /** Among the open slots, those whose action never changes a state, and those whose action changes any state. */
  readonly #pureMask: Int32Array;
  readonly #totalMask: Int32Array;
  readonly #goals: RegisterGoals | undefined;
  readonly #open: ConfigTable;
  readonly #scratch: Int32Array;
  /** With tracing: for each configuration in `#open`, where it came from and the operation used. */
  #traceParent: number[] = [];
  #traceOp: number[] = [];
  readonly #tracing: boolean;

  constructor(machine: Machine, words: number, tracing = false) {
    this.machine = machine;
    this.words = words;
    this.stride = 2 + 2 * words;
    this.#tracing = tracing;
    this.pending = new Int32Array(words);
    this.#pureMask = new Int32Array(words);
    this.#totalMask = new Int32Array(words);
    this.#goals = machine.register && new RegisterGoals(this, machine.register);
    this.#open = new ConfigTable(this.stride);
    this.#scratch = new Int32Array(this.stride);
  }

  get bytes(): number {
    return this.#open.bytes + this.crash.bytes + (this.machine.bytes ?? 0);
  }

  /** How many slots are open. */
  get openCount(): number {
    return this.slotOp.filter((op) => op >= 0).length;
  }

  /** The kind of a crashed operation; new actions get new kinds. */
  crashKind(action: number): number {
    let kind = this.#crashKinds.get(action);
    if (kind === undefined) {
      kind = this.crashActions.length;
      this.#crashKinds.set(action, kind);
      this.crashActions.push(action);
      this.crashAvailable.push(0);
      this.crashOps.push([]);
    }
    return kind;
  }

  /** Occupies a free slot. */
  open(slot: number, op: number, action: number, deadline: number, optional: boolean): void {
    this.slotOp[slot] = op;
    this.slotAction[slot] = action;
    this.slotDeadline[slot] = deadline;
    this.slotOptional[slot] = optional;
    const word = slot >> 5;
    const bit = 1 << slot;
    this.pending[word]! |= bit;
    if (this.machine.isPure(action)) this.#pureMask[word]! |= bit;
    else if (this.machine.isTotal(action)) this.#totalMask[word]! |= bit;
  }

  /** Frees a slot. */
  close(slot: number): void {
    this.slotOp[slot] = -1;
    const word = slot >> 5;
    const others = ~(1 << slot);
    this.pending[word]! &= others;
    this.#pureMask[word]! &= others;
    this.#totalMask[word]! &= others;
  }

  /**
   * Extends one configuration over the completion of the operation in slot `goal` and hands each result to `found`.
   * `fresh` are the slots that were opened since the configuration was made. The configuration that `found` gets is
   * reused: copy it. Stops before its end when `isSpent`: what was found then is not all.
   */
  extend(
    source: Int32Array,
    offset: number,
    fresh: readonly number[],
    goal: number,
    found: Found,
    isSpent: () => boolean,
  ): void {
    const { words } = this;
    const config = this.#scratch;
    for (let i = 0; i < this.stride; i++) config[i] = source[offset + i]!;
    const state = config[STATE]!;
    for (let at = 0; at < fresh.length; at++) {
      const slot = fresh[at]!;
      if (
        this.slotOptional[slot] === true ||
        this.machine.step(state, this.slotAction[slot]!) === state
      )
        config[USED + words + (slot >> 5)]! |= 1 << (slot & 31);
    }
    const word = USED + (goal >> 5);
    const bit = 1 << (goal & 31);
    const wasUsed = (config[word]! & bit) !== 0;
    const wasSpared = (config[word + words]! & bit) !== 0;
    // A spared operation counts as done; or its effect is wanted after all, and this is the last chance to use it.
    const isDone = wasUsed || (wasSpared && this.machine.isPure(this.slotAction[goal]!));
    if (!isDone) {
      this.#open.clear();
      this.#open.add(config, 0);
    }
    if (wasUsed || wasSpared) {
      config[word]! &= ~bit;
      config[word + words]! &= ~bit;
      this.work++;
      found(config, UNTRACED);
    }
    if (isDone) return;
    if (this.#tracing) {
      this.#traceParent = [-1];
      this.#traceOp = [-1];
    }
    for (let id = 0; id < this.#open.count && !isSpent(); id++) this.#expand(id, goal, found);
  }

  #expand(id: number, goal: number, found: Found): void {
    const { words, machine } = this;
    const base = id * this.stride;
    const data = this.#open.data;
    const state = data[base + STATE]!;
    if (this.#orderIsIdle(data, base, goal)) {
      const action = this.slotAction[goal]!;
      this.#move(id, goal, action, machine.step(state, action), -1, goal, found);
      return;
    }
    const goals = this.#goals?.find(data, base, goal) === true ? this.#goals : undefined;
    for (let word = 0; word < words; word++) {
      const idle = this.#pureMask[word]! & ~(word === goal >> 5 ? 1 << goal : 0);
      const unused = this.pending[word]! & ~data[base + USED + word]!;
      for (let left = unused & ~idle; left !== 0; left &= left - 1) {
        const slot = lowestSlot(word, left);
        const action = this.slotAction[slot]!;
        const spared = (data[base + USED + words + word]! & (1 << slot)) !== 0;
        if (goals !== undefined && slot !== goal && !goals.admits(action, !spared)) continue;
        const after = machine.step(state, action);
        if (after === IMPOSSIBLE || (after === state && !machine.isBlind(action))) continue;
        if (this.#hasBetterRival(slot, spared, data, base)) continue;
        this.#move(id, slot, action, after, -1, goal, found);
      }
    }
    const counts = this.crash.counts(data[base + CRASH]!);
    for (let kind = 0; kind < this.crashActions.length; kind++) {
      const taken = kind < counts.length ? counts[kind]! : 0;
      if (taken >= this.crashAvailable[kind]!) continue;
      const action = this.crashActions[kind]!;
      if (machine.isPure(action)) continue;
      if (goals !== undefined && !goals.admits(action, false)) continue;
      const after = machine.step(state, action);
      if (after === IMPOSSIBLE || (after === state && !machine.isBlind(action))) continue;
      this.#move(id, -1, action, after, kind, goal, found);
    }
  }

  /**
   * Whether the goal and everything else that is still to be used commute: nobody can tell what came before the goal, so it
   * comes first, and the others when they are needed.
   */
  #orderIsIdle(data: Int32Array, base: number, goal: number): boolean {
    const { machine, words } = this;
    if (machine.commutes?.(this.slotAction[goal]!) !== true) return false;
    for (let word = 0; word < words; word++) {
      const at = base + USED + word;
      const settled = data[at]! | (data[at + words]! & this.#pureMask[word]!);
      for (let left = this.pending[word]! & ~settled; left !== 0; left &= left - 1)
        if (!machine.commutes(this.slotAction[lowestSlot(word, left)]!)) return false;
    }
    return this.crashActions.every((action) => machine.commutes!(action) || machine.isPure(action));
  }

  /** Of open operations with equal actions the one that must complete first is used first; see the class comment. */
  #hasBetterRival(slot: number, spared: boolean, data: Int32Array, base: number): boolean {
    const { words, slotAction, slotDeadline } = this;
    for (let word = 0; word < words; word++) {
      const at = base + USED + word;
      const worse = spared ? data[at]! : data[at]! | data[at + words]!;
      for (let left = this.pending[word]! & ~worse; left !== 0; left &= left - 1) {
        const other = lowestSlot(word, left);
        if (slotAction[other] === slotAction[slot] && slotDeadline[other]! < slotDeadline[slot]!)
          return true;
      }
    }
    return false;
  }

  #move(
    id: number,
    slot: number,
    action: number,
    after: number,
    kind: number,
    goal: number,
    found: Found,
  ): void {
    const { words, machine } = this;
    const config = this.#scratch;
    const base = id * this.stride;
    const data = this.#open.data;
    for (let i = 0; i < this.stride; i++) config[i] = data[base + i]!;
    config[STATE] = after;
    if (slot >= 0) {
      config[USED + (slot >> 5)]! |= 1 << (slot & 31);
      config[USED + words + (slot >> 5)]! &= ~(1 << (slot & 31));
    } else config[CRASH] = this.crash.plus(config[CRASH]!, kind);
    if (machine.isBlind(action))
      for (let w = 0; w < words; w++)
        config[USED + words + w]! |= this.#totalMask[w]! & ~config[USED + w]!;
    for (let w = 0; w < words; w++) {
      const settled = config[USED + w]! | config[USED + words + w]!;
      for (let left = this.pending[w]! & ~settled; left !== 0; left &= left - 1)
        if (machine.step(after, this.slotAction[lowestSlot(w, left)]!) === after)
          config[USED + words + w]! |= left & -left;
    }
    this.work++;
    const word = USED + (goal >> 5);
    const bit = 1 << (goal & 31);
    const goalUsed = (config[word]! & bit) !== 0;
    const goalSpared = (config[word + words]! & bit) !== 0;
    if (!goalUsed && !(goalSpared && machine.isPure(this.slotAction[goal]!))) {
      // A goal that was only spared may still be used, after other operations: the way goes on, too.
      const added = this.#open.add(config, 0);
      if (this.#tracing && added >= 0) {
        this.#traceParent[added] = id;
        this.#traceOp[added] = this.#operationOf(slot, kind, data[base + CRASH]!);
      }
      if (!goalSpared || (data[base + word + words]! & bit) !== 0) return;
    }
    config[word]! &= ~bit;
    config[word + words]! &= ~bit;
    found(config, this.#tracing ? this.#wayOf(id, slot, kind, data[base + CRASH]!) : UNTRACED);
  }

  /** The operations that led to a configuration, and the one that is used after it. */
  #wayOf(id: number, slot: number, kind: number, crash: number): number[] {
    const used = [this.#operationOf(slot, kind, crash)];
    for (let at = id; this.#traceParent[at]! >= 0; at = this.#traceParent[at]!)
      used.push(this.#traceOp[at]!);
    return used.reverse();
  }

  #operationOf(slot: number, kind: number, crash: number): number {
    return slot >= 0 ? this.slotOp[slot]! : this.crashOps[kind]![this.crash.count(crash, kind)]!;
  }
}
