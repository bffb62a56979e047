import type { LocalVariables } from './local-variables.ts';

/** Runs a task's own statements up to its next `yield*` or its end; `result`: of the `yield*` at which it stands. */
type Advance = (result: unknown, frame: TaskFrame) => unknown;

/**
 * One call of a generator function as a state machine, which `tools/task-frames.mjs` writes. A generator of the language goes only
 * forward; where a frame stands, and what its variables hold, can be copied and written back.
 */
export class TaskFrame implements IterableIterator<unknown, unknown, unknown> {
  /** Held for whoever saves the frame: only the state machine uses them. */
  readonly variables: LocalVariables;
  readonly #advance: Advance;
  /** What its `yield*` waits for; null: it stands at none. */
  #inner: Iterator<unknown, unknown, unknown> | null = null;

  constructor(advance: Advance, variables: LocalVariables) {
    this.#advance = advance;
    this.variables = variables;
  }

  /** What `for … of` walks: an array as it is, by index; of anything else its iterator. */
  static walk(items: Iterable<unknown>): unknown[] | Iterator<unknown> {
    return Array.isArray(items) ? items : items[Symbol.iterator]();
  }

  /** The next turn of such a walk. */
  static turn(walked: unknown[] | Iterator<unknown>, index: number): IteratorResult<unknown> {
    if (!Array.isArray(walked)) return walked.next();
    return index < walked.length ? { value: walked[index] } : { done: true, value: undefined };
  }

  /** Begins a `yield*`; the state machine returns what this returns. */
  delegate(inner: Iterable<unknown>): this {
    this.#inner = inner[Symbol.iterator]();
    return this;
  }

  next(sent?: unknown): IteratorResult<unknown, unknown> {
    for (let value = sent; ; value = undefined) {
      if (this.#inner !== null) {
        const turn = this.#inner.next(value);
        if (turn.done !== true) return turn;
        this.#inner = null;
        value = turn.value;
      }
      const returned = this.#advance(value, this);
      if (returned !== this) return { done: true, value: returned };
    }
  }

  [Symbol.iterator](): this {
    return this;
  }
}
