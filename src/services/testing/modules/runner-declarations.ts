// `describe`, `test` and the hooks of each runner. They add to the active `TestCollection`.

import { isMapping } from '../../../util/index.ts';
import { TestCollection, type Mode } from '../test-collection.ts';
import { recordUnsupported, restrict, type Callable } from './unsupported-features.ts';

/** A test runner, by the specifier of its module. */
export type Runner = 'vitest' | '@jest/globals' | 'node:test' | 'bun:test' | 'mocha';

type Declare = (mode: Mode, args: readonly unknown[], row: readonly unknown[] | null) => unknown;

/** These only affect how a runner schedules its tests. */
const SCHEDULING: readonly string[] = ['timeout', 'sequential'];
const MODE_OPTIONS: readonly string[] = ['skip', 'todo', 'only'];

/** Mocha's `this` in a block or hook, and the result of its `describe` and `it`. */
function createContext(): object {
  const context: object = restrict('this', { timeout: () => context, slow: () => context });
  return context;
}

export function createDeclarations(runner: Runner): Record<string, Callable> {
  const describe = (mode: Mode): Callable =>
    withModifiers('describe', mode, (...args) => declareBlock(runner, ...args));
  const test = (mode: Mode): Callable =>
    withModifiers('test', mode, (modifier, args) => {
      getCollection('test')?.addOtherTest(String(args[0]), resolveMode(runner, modifier, args));
      return createContext();
    });
  return {
    describe: describe('run'),
    suite: describe('run'),
    xdescribe: describe('skip'),
    fdescribe: describe('only'),
    test: test('run'),
    it: test('run'),
    xit: test('skip'),
    xtest: test('skip'),
    fit: test('only'),
    before: createHook(runner, 'beforeAll'),
    beforeAll: createHook(runner, 'beforeAll'),
    beforeEach: createHook(runner, 'beforeEach'),
    afterEach: createHook(runner, 'afterEach'),
    after: createHook(runner, 'afterAll'),
    afterAll: createHook(runner, 'afterAll'),
  };
}

function getCollection(name: string): TestCollection | null {
  if (TestCollection.active === null) recordUnsupported(`${name} inside a test or hook`);
  return TestCollection.active;
}

function withModifiers(name: string, mode: Mode, declare: Declare): Callable {
  const derive = (next: Mode): Callable =>
    withModifiers(name, mode === 'skip' ? mode : next, declare);
  const forRows =
    (spreads: boolean) =>
    (table: readonly unknown[], ...cells: unknown[]) =>
    (...args: unknown[]): void => {
      const rows = 'raw' in table ? parseTable(String(table[0]), cells) : table;
      if (rows.length === 0) recordUnsupported(`${name}.each without rows`);
      const isSpread = spreads && rows.every((row) => Array.isArray(row));
      for (const row of rows) declare(mode, args, isSpread ? (row as unknown[]) : [row]);
    };
  const call: Callable = (...args) => declare(mode, args, null);
  Object.assign(call, {
    each: forRows(true),
    for: forRows(false),
    skipIf: (condition: unknown) => derive(condition ? 'skip' : mode),
    runIf: (condition: unknown) => derive(condition ? mode : 'skip'),
  });
  const modes = { skip: 'skip', todo: 'skip', only: 'only', sequential: mode } as const;
  for (const [key, next] of Object.entries(modes))
    Object.defineProperty(call, key, { get: () => derive(next) });
  // Other tests do not run, so it does not matter how they would.
  if (name === 'test')
    for (const key of ['concurrent', 'fails', 'failing'])
      Object.defineProperty(call, key, { get: () => derive(mode) });
  return restrict(name, call);
}

/** Parses a tagged template whose first line names the columns: `a | b`. */
function parseTable(heading: string, cells: readonly unknown[]): object[] {
  const columns = heading.split('|').map((column) => column.trim());
  return Array.from({ length: Math.floor(cells.length / columns.length) }, (_, row) =>
    Object.fromEntries(columns.map((key, index) => [key, cells[row * columns.length + index]])),
  );
}

function resolveMode(runner: Runner, modifier: Mode, args: readonly unknown[]): Mode {
  const { skip, todo, only } = args.find(isMapping) ?? {};
  if (modifier === 'skip' || Boolean(skip) || Boolean(todo)) return 'skip';
  if (modifier !== 'only' && !only) return 'run';
  if (runner === 'node:test') {
    recordUnsupported('`only` in node:test, whose effect depends on the flags of Node.js');
    return 'run';
  }
  if (TestCollection.active?.block.path.some(({ mode }) => mode !== 'run') === true)
    recordUnsupported('`only` inside a block with `only` or `skip`');
  return 'only';
}

function declareBlock(runner: Runner, ...[modifier, args, row]: Parameters<Declare>): object {
  const collection = getCollection('describe');
  const mode = resolveMode(runner, modifier, args);
  const body = findCallback(args);
  const context = createContext();
  for (const key of Object.keys(args.find(isMapping) ?? {}))
    if (!SCHEDULING.includes(key) && !MODE_OPTIONS.includes(key))
      recordUnsupported(`the option \`${key}\` of describe`);
  // Only node:test does not evaluate a skipped block.
  if (body === undefined || (mode === 'skip' && runner === 'node:test')) {
    collection?.addOtherTest(String(args[0]), 'skip');
    return context;
  }
  if (row === null && body.length > 0) recordUnsupported('the parameter of a describe block');
  const evaluate = (): unknown => {
    const result: unknown = Reflect.apply(body, context, row ?? []);
    if (result instanceof Promise && (runner === '@jest/globals' || runner === 'mocha'))
      recordUnsupported('an async describe block in Jest or Mocha');
    return result;
  };
  collection?.addBlock(mode, evaluate, runner === 'vitest' || runner === 'bun:test');
  return context;
}

function createHook(
  runner: Runner,
  kind: 'beforeAll' | 'beforeEach' | 'afterEach' | 'afterAll',
): Callable {
  return (...args) => {
    const callback = findCallback(args);
    if (callback === undefined) throw new TypeError(`${kind}: expected a function`);
    const hook = async (): Promise<unknown> => {
      if (callback.length > 0) {
        recordUnsupported(`the parameter of ${kind} (a context or \`done\`)`);
        return undefined;
      }
      // Mocha shares the properties of `this` between hooks. Here, setting one throws.
      const result: unknown = await callback.call(Object.freeze(createContext()));
      // Only Vitest calls a returned function to clean up.
      return runner === 'vitest' ? result : undefined;
    };
    const hooks = getCollection(kind)?.block[kind];
    if (runner === 'vitest' && kind === 'afterEach') hooks?.unshift(hook);
    else hooks?.push(hook);
  };
}

function findCallback(args: readonly unknown[]): Callable | undefined {
  return args.findLast((arg): arg is Callable => typeof arg === 'function');
}
