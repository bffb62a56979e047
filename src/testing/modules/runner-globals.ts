import { createRequire } from 'node:module';

import { overrideRequire } from '../../node-internals/host/module-loading.ts';
import { createSimTest } from '../sim-test.ts';
import { group, ignored } from './runner-stand-ins.ts';

/** What test runners give a file beside `describe` and `expect`. */
const IGNORED = ['test', 'it', 'beforeAll', 'beforeEach', 'afterAll', 'afterEach', 'jest', 'vi'];

/**
 * Has a file that is only read find what its test runner would give it: as globals, and to `require`, which asks no module hooks.
 * What there is already stays. To be ended by the returned function when the file is read.
 */
export function standInForRunners(file: string): () => void {
  const runner = {
    describe: group,
    suite: group,
    ...Object.fromEntries(IGNORED.map((name) => [name, ignored])),
  };
  const require = createRequire(file);
  for (const [name, value] of Object.entries(runner)) define(globalThis, name, () => value);
  define(globalThis, 'expect', () => expectOf(require));
  const face = {
    simTest: createSimTest(
      () => undefined,
      () => '',
      {},
    ),
    campaign: ignored,
  };
  const answers: Readonly<Record<string, unknown>> = {
    'splitbrain/jest': face,
    'splitbrain/node-test': face,
    'splitbrain/bun': face,
    'node:test': Object.assign(() => undefined, runner),
    '@jest/globals': define({ ...runner }, 'expect', () => expectOf(require)),
  };
  return overrideRequire(answers);
}

/** The project's own `expect`: what a test expects after its run is judged by it. */
function expectOf(require: NodeJS.Require): unknown {
  try {
    return (require('expect') as { readonly expect: unknown }).expect;
  } catch {
    return ignored;
  }
}

function define(on: object, name: string, get: () => unknown): object {
  return name in on ? on : Object.defineProperty(on, name, { configurable: true, get });
}
