/** What we need of runners that this project does not install. Each answers to its module's name inside its own tests. */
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
