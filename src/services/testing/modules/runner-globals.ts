import { createRequire } from 'node:module';

import { overrideRequire } from '../../../sim/host/index.ts';
import { createSimTest } from '../sim-test.ts';
import type { Runner } from './runner-declarations.ts';
import {
  createRunnerApi,
  getLoadedRunners,
  loadRunnerApi,
  type RunnerApi,
} from './runner-stand-ins.ts';
import { RUNNER_GLOBALS } from './runner-exports.ts';

/**
 * Installs a test runner's API as globals, unless those exist, and in `require`, which the
 * module hooks leave alone. Call the returned function after loading to restore `require`.
 */
export function stubTestRunners(file: string): () => void {
  const require = createRequire(file);
  const getGlobal = (name: string): unknown => {
    // Every runner but Mocha has an entry point, which has imported the runner's module by now.
    const api = [...getLoadedRunners().values()].at(-1);
    return (api ?? createRunnerApi('mocha', name === 'expect' ? loadExpect(require) : {}))[name];
  };
  for (const name of RUNNER_GLOBALS) defineGlobal(name, () => getGlobal(name));
  const load = (runner: Runner): RunnerApi =>
    loadRunnerApi(
      runner,
      runner === 'node:test'
        ? { mock: process.getBuiltinModule('node:test').mock }
        : loadExpect(require),
    );
  const createAdapter = (runner: Runner): object => ({
    simTest: createSimTest(
      () => undefined,
      () => '',
      {},
    ),
    campaign: load(runner)['test'],
  });
  return overrideRequire({
    'splitbrain/jest': () => createAdapter('@jest/globals'),
    'splitbrain/node-test': () => createAdapter('node:test'),
    'splitbrain/bun': () => createAdapter('bun:test'),
    'node:test': () => load('node:test')['default'],
    '@jest/globals': () => load('@jest/globals'),
    mocha: () => load('mocha'),
  });
}

/** Returns the exports of the project's `expect` package, which Jest installs. */
function loadExpect(require: NodeJS.Require): RunnerApi {
  try {
    require.resolve('expect');
  } catch {
    return {};
  }
  return require('expect') as RunnerApi;
}

function defineGlobal(name: string, get: () => unknown): void {
  if (name in globalThis) return;
  const set = (value: unknown): void => {
    Object.defineProperty(globalThis, name, { value, writable: true });
  };
  Object.defineProperty(globalThis, name, { configurable: true, get, set });
}
