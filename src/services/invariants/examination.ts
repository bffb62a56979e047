import { CONTENT_FIELDS, PREDICATE_METHODS, type CheckSyntax } from './check-syntax.ts';
import type { ClientResponse } from '../spec/invariant-options.ts';

type Method = (...args: unknown[]) => unknown;

export interface ControlResult {
  readonly hasFailed: boolean;
  /** Whether the check looked into a placeholder. */
  readonly hasReadFields: boolean;
}

/** The source of a value. */
interface Origin {
  /** The call that returned it, such as `responses('POST /orders')`. */
  readonly source: string;
  readonly isFiltered?: boolean;
  /** True for responses of which none was successful. */
  readonly hasOnlyFailures?: boolean;
}

const SELECTIONS: readonly PropertyKey[] = ['filter', 'slice', 'sort', 'toSorted', 'toReversed'];
const MAPPINGS: readonly PropertyKey[] = ['map', 'flatMap'];
const LOOPS: readonly PropertyKey[] = ['every', 'forEach', Symbol.iterator];

/**
 * Observes what one attempt of a check does with the values that it receives. Selecting items and
 * looping over an empty list examine nothing. If it used only empty lists in other ways, as in
 * `rows.length === 0`, a control run decides: see `control-run.ts`.
 */
export class Examination {
  /** An array method whose callback returned a promise in place of a boolean. */
  unawaitedMethod: string | null = null;
  readonly #syntax: CheckSyntax;
  readonly #emptyLoops: Origin[] = [];
  /** The first empty list that it received or selected. */
  #firstEmpty: Origin | undefined;
  /** Whether it has used anything but empty lists. */
  #hasData = false;
  #failedResponses: Origin | undefined;
  /** Whether it has examined more than the outcomes of failed requests. */
  #hasContent = false;

  constructor(syntax: CheckSyntax) {
    this.#syntax = syntax;
  }

  /** Returns a stand-in for the result of a call. */
  watch(value: unknown, source: string): unknown {
    return this.#watch(value, { source });
  }

  watchResponses(responses: ClientResponse[], source: string): unknown {
    if (responses.length === 0 || responses.some(({ ok }) => ok))
      return this.watch(responses, source);
    const get = (response: ClientResponse, key: string): unknown => {
      const field: unknown = Reflect.get(response, key);
      return CONTENT_FIELDS.includes(key) ? this.#watchContent(field) : field;
    };
    this.#failedResponses = { source, hasOnlyFailures: true };
    const watched = responses.map((response) => new Proxy(response, { get }));
    return this.#watch(watched, this.#failedResponses);
  }

  /**
   * Returns why the pass proves nothing, or null if the check examined something.
   * @param runControl Evaluates the check again, with placeholders in its empty lists.
   */
  async explainEmptyPass(runControl: () => Promise<ControlResult>): Promise<string | null> {
    const { outerLoops, loopsOverViolations, hasIndexedLoop, readsContent } = this.#syntax;
    const skipped =
      this.#emptyLoops.find(
        ({ hasOnlyFailures }) => hasOnlyFailures === true && outerLoops === 1,
      ) ?? (readsContent && !this.#hasContent ? this.#failedResponses : undefined);
    const origin =
      skipped ?? (this.#hasData ? undefined : (this.#emptyLoops[0] ?? this.#firstEmpty));
    if (origin === undefined) return null;
    if (skipped === undefined || loopsOverViolations) {
      const { hasFailed, hasReadFields } = await runControl();
      // A loop that looks into its items would accept other ones.
      const checksItems = (this.#emptyLoops.length > 0 || hasIndexedLoop) && hasReadFields;
      if (hasFailed && (loopsOverViolations || !checksItems)) return null;
    }
    if (origin.hasOnlyFailures === true) return `${origin.source} has no successful response`;
    if (origin.isFiltered === true) return `its filter selected nothing from ${origin.source}`;
    return this.#emptyLoops.length > 0
      ? `it loops over ${origin.source}, which is empty`
      : `${origin.source} is empty, and the check does not require that`;
  }

  /** Destructuring reads a body before the check knows whether it needs it, so only a use counts. */
  #watchContent(content: unknown): unknown {
    if (typeof content !== 'object' || content === null) {
      this.#hasContent ||= content !== undefined;
      return content;
    }
    const onUse = <Result>(result: Result): Result => {
      this.#hasContent = true;
      return result;
    };
    return new Proxy(content, {
      get: (object, key): unknown => onUse(Reflect.get(object, key)),
      has: (object, key) => onUse(Reflect.has(object, key)),
      ownKeys: (object) => onUse(Reflect.ownKeys(object)),
    });
  }

  #watch(value: unknown, origin: Origin): unknown {
    if (Array.isArray(value)) {
      if (value.length === 0) this.#firstEmpty ??= origin;
      return new Proxy(value, { get: (list, key) => this.#readList(list, key, origin) });
    }
    // A proxy cannot replace the values of a frozen object, or stand in for a `Map` or a `Date`.
    if (!isPlainObject(value) || Object.isFrozen(value)) {
      this.#markExamined(origin);
      return value;
    }
    return new Proxy(value, {
      get: (object, key) => {
        const field: unknown = Reflect.get(object, key);
        if (Array.isArray(field) || key === 'body')
          return this.#watch(field, { source: `${origin.source}.${String(key)}` });
        if (key !== 'then') this.#markExamined(origin);
        return field;
      },
      ownKeys: (object) => {
        this.#markExamined(origin);
        return Reflect.ownKeys(object);
      },
    });
  }

  #readList(list: unknown[], key: PropertyKey, origin: Origin): unknown {
    const member: unknown = Reflect.get(list, key);
    // `await` looks for this method.
    if (key === 'then') return member;
    const isEmpty = list.length === 0;
    const isDerivation = SELECTIONS.includes(key) || (isEmpty && MAPPINGS.includes(key));
    if (isEmpty && LOOPS.includes(key)) this.#emptyLoops.push(origin);
    if (!isEmpty && !isDerivation) this.#markExamined(origin);
    else if (!isDerivation && !LOOPS.includes(key))
      this.#hasContent ||= origin.hasOnlyFailures !== true;
    const isPredicate = PREDICATE_METHODS.includes(String(key));
    if (key === Symbol.iterator || key === 'forEach') return (member as Method).bind(list);
    if (!isDerivation && !isPredicate) return member;
    return (...args: unknown[]): unknown => {
      if (isPredicate && typeof args[0] === 'function')
        args[0] = this.#watchPredicate(args[0] as Method, String(key));
      const result = (member as Method).apply(list, args);
      if (!isDerivation) return result;
      const isFiltered = origin.isFiltered === true || !isEmpty;
      const hasOnlyFailures = origin.hasOnlyFailures === true && !MAPPINGS.includes(key);
      return this.#watch(result, { source: origin.source, isFiltered, hasOnlyFailures });
    };
  }

  #markExamined({ hasOnlyFailures = false }: Origin): void {
    this.#hasData = true;
    this.#hasContent ||= !hasOnlyFailures;
  }

  #watchPredicate(predicate: Method, method: string): Method {
    const onPromise = (promise: Promise<unknown>): void => {
      this.unawaitedMethod = method;
      promise.catch(() => undefined);
    };
    return function (this: unknown, ...args) {
      const result = predicate.apply(this, args);
      if (result instanceof Promise) onPromise(result);
      return result;
    };
  }
}

export function isPlainObject(value: unknown): value is object {
  const candidate = value as { readonly constructor?: { readonly name: string } } | null;
  return typeof value === 'object' && candidate?.constructor?.name === 'Object';
}
