import { Script } from 'node:vm';

/**
 * The global object of the context in which service code runs. It differs from this module's
 * `globalThis` under a test runner such as Jest.
 */
export const serviceGlobal: typeof globalThis = new Script(
  'globalThis',
).runInThisContext() as typeof globalThis;
