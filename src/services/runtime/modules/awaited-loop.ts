/**
 * Implements a top-level `for await` loop as generator steps. The loader awaits each yielded value.
 */
export class AwaitedLoop<T> {
  value: T | undefined;
  readonly #iterator: AsyncIterator<T> | Iterator<T>;
  readonly #isAsync: boolean;
  /** True if the iterator's `return` must be called when the loop exits early. */
  #isOpen = false;

  constructor(values: AsyncIterable<T> | Iterable<T | Promise<T>>) {
    const asynchronous = (values as Partial<AsyncIterable<T>>)[Symbol.asyncIterator];
    this.#isAsync = asynchronous != null;
    this.#iterator = this.#isAsync
      ? (values as AsyncIterable<T>)[Symbol.asyncIterator]()
      : (values as Iterable<T>)[Symbol.iterator]();
  }

  *next(): Generator<unknown, boolean, unknown> {
    this.#isOpen = false;
    const step = this.#iterator.next();
    const result = (this.#isAsync ? yield step : step) as IteratorResult<T>;
    if (result.done === true) return false;
    this.value = (this.#isAsync ? result.value : yield result.value) as T;
    this.#isOpen = true;
    return true;
  }

  *fail(error: unknown): Generator<unknown, never, unknown> {
    try {
      yield* this.end();
    } catch {
      // The loop body's error takes precedence over an error from `return`.
    }
    throw error;
  }

  *end(): Generator<unknown, void, unknown> {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    yield this.#iterator.return?.();
  }
}
