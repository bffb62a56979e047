/** The steps of a `for await` at a module's top level; each `yield` is awaited by the loader. */
export class AwaitedLoop<T> {
  value: T | undefined;
  readonly #iterator: AsyncIterator<T> | Iterator<T>;
  readonly #isAsync: boolean;
  /** Whether the iterator still has to hear that nobody goes on. */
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
      // The loop's own error counts.
    }
    throw error;
  }

  *end(): Generator<unknown, void, unknown> {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    yield this.#iterator.return?.();
  }
}
