// Overview: The general linearizability search, after Wing and Gong (1993) and Lowe (2017). This
// file implements just-in-time linearization, the step that both search orders share.
// depth-first-search.ts finds linearizations quickly, frontier-search.ts refutes in bounded memory,
// and portfolio.ts combines them. States and operations are interned as integers (machine.ts), and
// dominance.ts prunes redundant configurations.

import { countSearchState } from '../../work-meter.ts';
import { ConfigTable } from './config-table.ts';
import { CrashTable } from './crash-table.ts';
import { IMPOSSIBLE, type Machine } from './machine.ts';
import { CRASH, lowestSlot, STATE, USED, type OpenOperations } from './open-operations.ts';
import { RegisterGoals } from './register-goals.ts';

/**
 * Receives each configuration that survives a completion. With tracing, `used` lists the operations
 * that were linearized to reach it.
 */
export type Found = (config: Int32Array, used: readonly number[]) => void;

const UNTRACED: readonly number[] = [];
const NONE = -1;

/**
 * Just-in-time linearization (Lowe 2017), the transition step of all searches.
 *
 * A configuration summarizes a partial linearization: the object's state, and a status for each
 * open operation.
 *
 * - free: not linearized yet.
 * - used: linearized, and its effect was needed.
 * - spared: it could have been linearized at a point where it changed nothing or was immediately
 *   overwritten, but it may still be used later. Spared is never worse than used or free.
 *
 * When an operation completes, each configuration in which it is free is extended with open
 * operations, in every relevant order, until it is linearized. Crashed operations (those with an
 * unknown outcome) never complete, and equal ones are used in invocation order.
 */
export class JitEngine implements OpenOperations {
  readonly machine: Machine;
  readonly words: number;
  readonly stride: number;
  readonly crash = new CrashTable();
  /** The number of configurations generated so far, which the budget limits. */
  work = 0;
  /** The maximum number of crashed operations that a configuration may have used. */
  crashLimit = Infinity;
  /** Whether `crashLimit` left the latest extension incomplete. */
  wasLimited = false;
  readonly pending: Int32Array;
  readonly slotOp: number[] = [];
  readonly slotAction: number[] = [];
  /** For each slot, the event position of its operation's completion. */
  readonly slotDeadline: number[] = [];
  /** For each slot, whether its operation may be omitted from the linearization. */
  readonly slotOptional: boolean[] = [];
  readonly crashActions: number[] = [];
  readonly crashAvailable: number[] = [];
  /** The crashed operations of each kind, in invocation order. */
  readonly crashOps: number[][] = [];
  readonly #crashKinds = new Map<number, number>();
  /**
   * Bit masks of the open slots whose action is read-only (`#pureMask`), or is an update that is
   * possible in every state (`#totalMask`).
   */
  readonly #pureMask: Int32Array;
  readonly #totalMask: Int32Array;
  readonly #goals: RegisterGoals | undefined;
  readonly #open: ConfigTable;
  readonly #scratch: Int32Array;
  /**
   * For each configuration in `#open`, the action of the crashed operation that led to it without
   * sparing anything by its state, or `NONE`.
   */
  readonly #unobserved: number[] = [];
  /** With tracing, the parent of each configuration in `#open` and the operation that led to it. */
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

  /** The number of intermediate configurations in the latest extension. */
  get intermediateCount(): number {
    return this.#open.count;
  }

  /** The number of open operations. */
  get openCount(): number {
    return this.slotOp.filter((op) => op >= 0).length;
  }

  /** Returns the kind of a crashed operation. Each distinct action is one kind. */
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

  /** Assigns an invoked operation to a free slot. */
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

  /** Frees the slot of a completed operation. */
  close(slot: number): void {
    this.slotOp[slot] = -1;
    const word = slot >> 5;
    const others = ~(1 << slot);
    this.pending[word]! &= others;
    this.#pureMask[word]! &= others;
    this.#totalMask[word]! &= others;
  }

  /**
   * Extends one configuration past the completion of the operation in slot `goal`, and passes each
   * result to `found`, which must copy it. `fresh` lists the slots opened since the configuration
   * was created. If `isSpent` returns true, the method stops early and the results are incomplete.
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
    this.wasLimited = false;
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
    // A spared operation counts as linearized. A spared update is also expanded, because this is
    // the last chance to use its effect.
    const isDone = wasUsed || (wasSpared && this.machine.isPure(this.slotAction[goal]!));
    if (!isDone) {
      this.#open.clear();
      this.#open.add(config, 0);
      this.#unobserved[0] = NONE;
    }
    if (wasUsed || wasSpared) {
      config[word]! &= ~bit;
      config[word + words]! &= ~bit;
      this.work++;
      countSearchState();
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
    if (this.#isOrderIrrelevant(data, base, goal)) {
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
        if (this.#wastesCrashed(id, action, true)) continue;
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
      if (machine.isPure(action) || this.#wastesCrashed(id, action, false)) continue;
      if (goals !== undefined && !goals.admits(action, false)) continue;
      const after = machine.step(state, action);
      if (after === IMPOSSIBLE || (after === state && !machine.isBlind(action))) continue;
      if (this.crash.total(data[base + CRASH]!) >= this.crashLimit) {
        this.wasLimited = true;
        return;
      }
      this.#move(id, -1, action, after, kind, goal, found);
    }
  }

  /**
   * Whether the action would follow a crashed operation that nothing has observed, although it can
   * go first. That is never worse, because the crashed operation stays available. A blind write
   * would erase its effect, and an open operation that commutes with it need not wait.
   */
  #wastesCrashed(id: number, action: number, isOpen: boolean): boolean {
    const { machine } = this;
    const crashed = this.#unobserved[id]!;
    if (crashed === NONE) return false;
    if (machine.isBlind(action)) return true;
    return isOpen && machine.commutes?.(crashed) === true && machine.commutes(action);
  }

  /**
   * Whether the goal commutes with all operations that are not yet linearized. If so, their order
   * is unobservable, and the goal can go first.
   */
  #isOrderIrrelevant(data: Int32Array, base: number, goal: number): boolean {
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

  /**
   * Whether another open operation has the same action and an earlier completion. Using that one
   * first is never worse.
   */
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
    let isObserved = slot >= 0;
    for (let w = 0; w < words; w++) {
      const settled = config[USED + w]! | config[USED + words + w]!;
      for (let left = this.pending[w]! & ~settled; left !== 0; left &= left - 1)
        if (machine.step(after, this.slotAction[lowestSlot(w, left)]!) === after) {
          config[USED + words + w]! |= left & -left;
          isObserved = true;
        }
    }
    this.work++;
    countSearchState();
    const word = USED + (goal >> 5);
    const bit = 1 << (goal & 31);
    const goalUsed = (config[word]! & bit) !== 0;
    const goalSpared = (config[word + words]! & bit) !== 0;
    if (!goalUsed && !(goalSpared && machine.isPure(this.slotAction[goal]!))) {
      // A goal that is only spared may still be used after other operations, so this configuration
      // is expanded further.
      const added = this.#open.add(config, 0);
      if (added >= 0) this.#unobserved[added] = isObserved ? NONE : action;
      if (this.#tracing && added >= 0) {
        this.#traceParent[added] = id;
        this.#traceOp[added] = this.#getOperation(slot, kind, data[base + CRASH]!);
      }
      if (!goalSpared || (data[base + word + words]! & bit) !== 0) return;
    }
    config[word]! &= ~bit;
    config[word + words]! &= ~bit;
    found(config, this.#tracing ? this.#tracePath(id, slot, kind, data[base + CRASH]!) : UNTRACED);
  }

  /**
   * Returns the operations that led to configuration `id`, followed by the one in `slot` or of the
   * crashed `kind`.
   */
  #tracePath(id: number, slot: number, kind: number, crash: number): number[] {
    const used = [this.#getOperation(slot, kind, crash)];
    for (let at = id; this.#traceParent[at]! >= 0; at = this.#traceParent[at]!)
      used.push(this.#traceOp[at]!);
    return used.reverse();
  }

  #getOperation(slot: number, kind: number, crash: number): number {
    return slot >= 0 ? this.slotOp[slot]! : this.crashOps[kind]![this.crash.count(crash, kind)]!;
  }
}
