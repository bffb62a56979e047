// What stands for a test runner's functions while a file is only read for the `simTest`s that it declares.

type Anything = (...parts: unknown[]) => unknown;

/** Can be called, and asked for anything, and does nothing: `test`, `test.each(...)`, `beforeAll`. */
export const ignored: Anything = new Proxy(() => undefined, {
  get: (_target, key) => (key === 'then' || typeof key === 'symbol' ? undefined : ignored),
  apply: () => ignored,
});

/** As {@link ignored}, but calls the functions that it is given: a `describe` may hold a `simTest`. */
export const group: Anything = new Proxy(() => undefined, {
  get: (_target, key) => (key === 'then' || typeof key === 'symbol' ? undefined : group),
  apply: (_target, _self, parts: unknown[]) => {
    for (const part of parts) if (typeof part === 'function') read(part as Anything);
    return group;
  },
});

/** A group that needs what only its runner has is left out. */
function read(describing: Anything): void {
  try {
    describing();
  } catch {
    // What it declared before that stays.
  }
}
