// A check that saw only empty lists has either asserted that they are empty, or tested nothing, as
// when it compares 0 with 0. To find out, it is evaluated again with placeholders in those lists.

import { inspect } from 'node:util';

import { PREDICATE_METHODS } from './check-syntax.ts';
import { isPlainObject } from './examination.ts';
import type { CheckRead } from './run-state.ts';

type Method = (...args: unknown[]) => unknown;

/** A filter that selected nothing did examine items, so a limit such as `length <= 3` is a check. */
const SELECTED_PLACEHOLDERS = 100;
/** Ends a check that polls until a list is empty. */
const MAX_CALLS = 1_000;
/** @standard ECMAScript's array methods */
const DERIVATIONS = ['filter', 'slice', 'sort', 'toSorted', 'toReversed', 'map', 'flatMap'];

/** Answers the calls of a check with the results of its last attempt. It uses no simulated I/O. */
export class ControlRun {
  hasReadFields = false;
  /** If false, the check gets its real results again. */
  hasPlaceholders = true;
  readonly #reads: readonly CheckRead[];
  readonly #placeholders = Array.from({ length: SELECTED_PLACEHOLDERS }, (_, index) =>
    this.#createPlaceholder(index + 1),
  );
  #callCount = 0;

  constructor(reads: readonly CheckRead[]) {
    this.#reads = reads;
  }

  /** Whether the check kept asking, and so would not have accepted the placeholders. */
  get isPolling(): boolean {
    return this.#callCount > MAX_CALLS;
  }

  /** Returns a stand-in for a function of the context, such as `sql` or `http.get`. */
  replay(name: string, isAsync: boolean): Method {
    const call: Method = (...args) => {
      this.#callCount += 1;
      if (this.isPolling) throw new Error('it waits for an empty list');
      if (name === 'wait') return undefined;
      const read = this.#reads.findLast(
        (known) => known.name === name && describe(known.args) === describe(args),
      );
      if (read === undefined) throw new TypeError('it made a call for a placeholder');
      return this.fill(read.result);
    };
    return isAsync ? (...args) => Promise.resolve().then(() => call(...args)) : call;
  }

  /** Returns the value with placeholders in its empty lists, and in those that are selected from it. */
  fill(value: unknown, count = 1): unknown {
    if (!this.hasPlaceholders) return value;
    if (Array.isArray(value))
      return value.length === 0
        ? this.#watchList(this.#placeholders.slice(0, count), true)
        : this.#watchList(value, false);
    if (!isPlainObject(value)) return value;
    return new Proxy({ ...value }, { get: (object, key) => this.fill(Reflect.get(object, key)) });
  }

  #watchList(items: unknown[], isFilled: boolean): unknown[] {
    const get = (list: unknown[], key: PropertyKey): unknown => {
      const member: unknown = Reflect.get(list, key);
      // A condition that had no item to examine says nothing, whatever it makes of a placeholder.
      if (isFilled && PREDICATE_METHODS.includes(String(key))) return (member as Method).bind([]);
      if (!DERIVATIONS.includes(String(key))) return member;
      return (...args: unknown[]): unknown => {
        const hadReadFields = this.hasReadFields;
        const result = (member as Method).apply(list, args) as unknown[];
        // Mapping and sorting do not check the items.
        this.hasReadFields = hadReadFields;
        return isFilled ? this.#watchList(result, true) : this.fill(result, SELECTED_PLACEHOLDERS);
      };
    };
    return new Proxy(items, { get });
  }

  /** Each field and method of a placeholder returns the placeholder, so any code can handle it. */
  #createPlaceholder(number: number): unknown {
    const placeholder: unknown = new Proxy(
      Object.assign(() => undefined, { number }),
      {
        apply: () => placeholder,
        get: (_, key) => {
          if (key === Symbol.toPrimitive) return () => number;
          if (key === Symbol.iterator) return () => [placeholder].values();
          if (typeof key === 'symbol' || key === 'then') return undefined;
          if (key === 'toJSON') return () => number;
          this.hasReadFields = true;
          return placeholder;
        },
      },
    );
    return placeholder;
  }
}

/** Arguments are compared as text, because a function among them is new in each attempt. */
function describe(args: readonly unknown[]): string {
  return inspect(args, { depth: null });
}
