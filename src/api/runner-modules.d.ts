/**
 * The part of the Jest and Bun APIs that the adapters use. Neither is a dependency of this project;
 * each runner provides its module at test time.
 */
interface TestRunner {
  readonly test: (name: string, body: () => Promise<void>, timeoutMs: number) => void;
  readonly expect: { getState(): { readonly testPath?: string } };
}

declare module '@jest/globals' {
  export const test: TestRunner['test'];
  export const expect: TestRunner['expect'];
}

declare module 'bun:test' {
  export const test: TestRunner['test'];
  export const expect: TestRunner['expect'];
}
