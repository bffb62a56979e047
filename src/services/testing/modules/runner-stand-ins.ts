// The module of a test runner, as a file sees it when the command line loads it.

import { ignoredAssertions } from '../../../util/index.ts';
import { createDeclarations, type Runner } from './runner-declarations.ts';
import { createUnsupported, restrict, type Callable } from './unsupported-features.ts';

export type RunnerApi = Readonly<Record<string, unknown>>;

/** Replaces an `expect` that cannot be loaded without its runner. */
export const ignoredExpect: Callable = new Proxy(
  createUnsupported("this runner's `expect` (node:assert works)"),
  {
    apply: (stub) => {
      ignoredAssertions.count += 1;
      return stub();
    },
  },
);

/** The members of `expect` and its matchers that need the runner's current test. */
const NEEDS_TEST = /^(?:assertions|hasAssertions|soft|poll|to\w+Snapshot)$/;
const UNSUPPORTED = [
  'aroundAll',
  'aroundEach',
  'onTestFinished',
  'onTestFailed',
  'inject',
  'bench',
  'spyOn',
];

const loaded = new Map<Runner, RunnerApi>();

/** Returns the runners whose modules were imported, with the most recent one last. */
export function getLoadedRunners(): ReadonlyMap<Runner, RunnerApi> {
  return loaded;
}

/** `real` has the exports of the runner's own module, if that loads outside the runner. */
export function loadRunnerApi(runner: Runner, real: RunnerApi): RunnerApi {
  const api = createRunnerApi(runner, real);
  loaded.delete(runner);
  loaded.set(runner, api);
  return api;
}

export function createRunnerApi(runner: Runner, real: RunnerApi): RunnerApi {
  const declarations = createDeclarations(runner);
  const vi = pickMethods('vi', real['vi'], [
    'fn',
    'spyOn',
    'mocked',
    'isMockFunction',
    'clearAllMocks',
  ]);
  const mock = pickMethods('mock', real['mock'], ['fn', 'method']);
  const api = {
    ...Object.fromEntries(UNSUPPORTED.map((name) => [name, createUnsupported(name)])),
    ...declarations,
    expect:
      real['expect'] === undefined ? ignoredExpect : restrictExpect(real['expect'] as Callable),
    vi,
    vitest: vi,
    mock,
    jest: restrict('jest', { setTimeout: () => undefined }),
  };
  // In node:test, `test` is the module itself. In Vitest, it has the hooks as members.
  return { ...api, default: Object.assign(declarations['test']!, api) };
}

function pickMethods(name: string, owner: unknown, keys: readonly string[]): object {
  if (owner === undefined) return createUnsupported(name);
  const methods = owner as Readonly<Record<string, Callable>>;
  return restrict(name, Object.fromEntries(keys.map((key) => [key, methods[key]!.bind(owner)])));
}

function restrictExpect(expect: Callable): Callable {
  const get = (target: object, key: string | symbol): unknown =>
    typeof key === 'string' && NEEDS_TEST.test(key)
      ? createUnsupported(`expect.${key}`)
      : Reflect.get(target, key);
  return new Proxy<Callable>(expect, {
    get,
    apply: (_target, _self, args: unknown[]) => new Proxy(expect(...args) as object, { get }),
  });
}
