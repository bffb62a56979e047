/** Names one value of a {@link RunContext}. The module that owns the value keeps its key private. */
export type ContextKey<Value> = symbol & { readonly valueType?: Value };

/**
 * The state that higher layers keep for one run, such as its machines or the records of its checks.
 * The engine cannot import their types, so each value has a typed key.
 * @internal
 */
export class RunContext {
  readonly #values = new Map<symbol, unknown>();

  get<Value>(key: ContextKey<Value>): Value | undefined {
    return this.#values.get(key) as Value | undefined;
  }

  getOrCreate<Value>(key: ContextKey<Value>, create: () => NoInfer<Value>): Value {
    if (!this.#values.has(key)) this.#values.set(key, create());
    return this.#values.get(key) as Value;
  }

  set<Value>(key: ContextKey<Value>, value: NoInfer<Value>): void {
    this.#values.set(key, value);
  }

  delete(key: ContextKey<unknown>): void {
    this.#values.delete(key);
  }
}
