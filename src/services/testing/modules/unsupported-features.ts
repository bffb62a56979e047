// Records the features of a test runner that a file used and that the command line lacks. Their
// stubs do not throw, because the file could catch the error, or a rule would fail with it.

export type Callable = (...args: unknown[]) => unknown;

const used = new Set<string>();

export function recordUnsupported(feature: string): void {
  used.add(feature);
}

/** Returns the features that were used since the last call. */
export function takeUnsupported(): string[] {
  const features = [...used];
  used.clear();
  return features;
}

export function describeUnsupported(features: readonly string[]): string {
  return `the command line does not support ${features.join('; ')}. Use the test runner, with SPLITBRAIN_SEEDS=1..1000 for more seeds.`;
}

/** Returns a stub that accepts any chain of properties and calls, and records each call. */
export function createUnsupported(feature: string): Callable {
  const stub: Callable = new Proxy(() => undefined, {
    get: (_target, key) => (key === 'then' || typeof key === 'symbol' ? undefined : stub),
    apply: () => {
      recordUnsupported(feature);
      return stub;
    },
  });
  return stub;
}

/** Makes every member that `supported` lacks an unsupported feature. */
export function restrict<T extends object>(name: string, supported: T): T {
  return new Proxy(supported, {
    get: (target, key): unknown =>
      key in target || key === 'then' || key === '__esModule' || typeof key === 'symbol'
        ? Reflect.get(target, key)
        : createUnsupported(`${name}.${key}`),
  });
}
