/** The globals that test runners define. */
export const RUNNER_GLOBALS: readonly string[] = [
  ...['describe', 'suite', 'xdescribe', 'fdescribe', 'test', 'it', 'xit', 'xtest', 'fit'],
  ...['before', 'beforeAll', 'beforeEach', 'afterEach', 'after', 'afterAll'],
  ...['aroundAll', 'aroundEach', 'onTestFinished', 'onTestFailed', 'expect', 'vi', 'jest'],
];

/** The exports of a runner's module that `runner-stand-ins.ts` replaces. */
export const RUNNER_EXPORTS: readonly string[] = [
  ...RUNNER_GLOBALS,
  'vitest',
  'mock',
  'spyOn',
  'inject',
  'bench',
];

/** The URL parameter that gives a test its own instance of the project's modules. */
export const INSTANCE_PARAMETER = 'sim-test';
