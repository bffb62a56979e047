import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { runLogged } from '../../tools/release/command.mjs';
import {
  isReusable,
  NIGHTLY,
  readQuickTests,
  summarizeGate,
} from '../../tools/release/gate-results.mjs';
import { createStepHasher } from '../../tools/release/inputs.mjs';
import { forgetChangedSteps, readResult } from '../../tools/release/progress.mjs';
import ResultReporter from '../../tools/release/result-reporter.mjs';
import { describeTestInputs } from '../../tools/release/test-steps.mjs';
import { isInstalled } from '../../tools/test/installed-packages.mjs';
import { git, NEEDS_GIT } from '../support/git.ts';
import { skipUnless } from '../support/skip.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-gate-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function write(file: string, content: unknown): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), JSON.stringify(content));
}

describe('the result of a test file', () => {
  const steps = ['a', 'b'].map((file) => ({ name: file, file, key: 'old' }));
  const listReusable = (key = 'old') =>
    steps
      .filter((step) => isReusable(readResult(folder, { ...step, key })))
      .map(({ name }) => name);

  function startVitest() {
    const reporter = new ResultReporter({ plan: { folder, steps } });
    const run = { reporter, errors: [], cancel: null, endFile };
    reporter.onInit({
      onCancel: (listener) => (run.cancel = listener),
      state: { getUnhandledErrors: () => run.errors },
    });
    function endFile(file: string, state = 'passed', tests = ['passed']) {
      const toTest = () => ({ options: {}, result: () => ({}) });
      reporter.onTestModuleEnd({
        moduleId: resolve(file),
        children: { allTests: (wanted) => tests.filter((one) => one === wanted).map(toTest) },
        state: () => state,
        errors: () => [],
        meta: () => ({}),
        diagnostic: () => ({ duration: 1, collectDuration: 1 }),
      });
    }
    return run;
  }

  it('is reused as soon as the file has passed, and only for the same inputs', () => {
    startVitest().endFile('a');
    expect([listReusable(), listReusable('new')]).toEqual([['a'], []]);
  });

  it.for([
    ['a failed test', 'failed', ['passed', 'failed']],
    ['a failed hook', 'failed', ['passed']],
    ['an unfinished test', 'passed', ['passed', 'pending']],
    ['a skipped test', 'passed', ['passed', 'skipped']],
    ['no test', 'passed', []],
  ])('is not reused after %s', ([, state, tests]) => {
    const { endFile } = startVitest();
    endFile('a');
    endFile('b', state, tests);
    expect(listReusable()).toEqual(['a']);
  });

  it('is not stored once the run is cancelled', () => {
    const run = startVitest();
    run.endFile('a');
    run.cancel();
    run.endFile('b');
    expect(listReusable()).toEqual(['a']);
  });

  it.for(['during a later file', 'at the end'])(
    'is forgotten after an unhandled error %s',
    (when) => {
      const run = startVitest();
      run.endFile('a');
      run.errors.push(new Error('from a timer'));
      if (when === 'at the end') run.reporter.onTestRunEnd();
      else run.endFile('b');
      expect(listReusable()).toEqual([]);
    },
  );

  it.for([
    [true, ['a']],
    [false, []],
  ])(
    'survives the unhandled error of another file only if that is isolated: %s',
    ([isolate, kept]) => {
      const run = startVitest();
      run.endFile('a');
      run.reporter.onTestModuleQueued({ moduleId: resolve('b'), project: { config: { isolate } } });
      run.errors.push({ VITEST_TEST_PATH: resolve('b') });
      run.endFile('b');
      expect(listReusable()).toEqual(kept);
    },
  );

  it('is forgotten if its inputs changed during the run', () => {
    const { endFile } = startVitest();
    for (const { file } of steps) endFile(file);
    forgetChangedSteps(steps, ({ name }) => (name === 'a' ? 'new' : 'old'), { folder });
    expect(listReusable()).toEqual(['b']);
  });
});

it(
  'reruns a file after any change, except to a page or a test that it does not read',
  NEEDS_GIT,
  () => {
    const [unit, readsPages] = ['test/sim/engine/clock.test.ts', 'test/e2e/readme.long.test.ts'];
    const shared = [
      'src/cli/main.ts',
      'templates/README.md',
      'test/tsconfig.json',
      'test/histories/README.md',
      'tools/lint/layers.mjs',
    ];
    const own = [unit, `${dirname(unit)}/__snapshots__/clock.test.ts.snap`];
    const others = ['docs/guides/github-workflow.yml', 'README.md', 'test/message.test.ts'];
    git(folder, 'init');
    for (const file of shared) write(file, 'old');
    const steps = [unit, readsPages].map(describeTestInputs);
    let keys = steps.map(createStepHasher(folder));
    const changes = [...shared, ...own, ...others].map((file) => {
      write(file, 'new');
      const previous = keys;
      keys = steps.map(createStepHasher(folder));
      return { file, reruns: keys.map((key, index) => key !== previous[index]) };
    });
    expect(changes).toEqual([
      ...[...shared, ...own].map((file) => ({ file, reruns: [true, true] })),
      ...others.map((file) => ({ file, reruns: [false, true] })),
    ]);
  },
);

describe('the summary', () => {
  const quick = readQuickTests('Test Files  2 passed (2)\n Tests  5 passed | 1 skipped (6)');
  const reused = {
    status: 'passed',
    notes: [],
    isFile: true,
    isReused: true,
    tests: { passed: 2 },
  };

  it.for([
    [{ status: 'passed', isFile: true, tests: { passed: 3 } }, [10, 0, 1], 0],
    [{ status: 'failed', isFile: true, tests: { passed: 1, failed: 2 } }, [8, 2, 1], 1],
    [{ status: 'not run', isFile: true }, [7, 1, 1], 1],
    [{ status: 'failed' }, [7, 1, 1], 1],
    [readQuickTests('no totals'), [7, 1, 1], 1],
  ])('ends with the duration and the totals, given %j', ([result, totals, exitCode]) => {
    const summary = summarizeGate([quick, reused, { notes: [], ...result }], 99);
    const numbers = summary.lines.slice(-3).map((line) => line.match(/\d+/g).map(Number));
    expect(numbers).toEqual([[1, result.isFile ? 2 : 1], [99], totals]);
    expect(summary.exitCode).toBe(exitCode);
  });
});

it(
  'stops a command together with its children',
  skipUnless(process.platform !== 'win32', 'needs sh'),
  async () => {
    const controller = new AbortController();
    const log = join(folder, 'log');
    const child = `trap 'echo stopped; exit' TERM; echo started; sleep 60 & wait`;
    const ended = runLogged(log, ['sh', '-c', `(${child}) & wait`], {}, controller.signal);
    const readLog = expect.poll(() => readFileSync(log, 'utf8'), { timeout: 30_000 });
    await readLog.toContain('started');
    controller.abort();
    await expect(ended).rejects.toThrow('SIGTERM');
    await readLog.toContain('stopped');
  },
);

it('runs the nightly command of the CI guide', () => {
  expect(readFileSync('docs/guides/ci.md', 'utf8')).toContain(`\nnpx splitbrain ${NIGHTLY}\n`);
});

it('installs packages again unless exactly the locked ones are there', () => {
  const manifest = { dependencies: { a: '1' } };
  const a = { 'node_modules/a': { version: '1' } };
  const check = (installed, wanted = manifest) => {
    write('package.json', wanted);
    write('node_modules/.package-lock.json', { packages: installed });
    return isInstalled(folder);
  };
  write('package-lock.json', { packages: { '': manifest, ...a, other: { optional: true } } });
  expect(isInstalled(folder), 'before an installation').toBe(false);
  expect(check(a), 'a deleted package').toBe(false);
  for (const name of ['a', 'b']) write(`node_modules/${name}/package.json`, {});
  expect(check(a)).toBe(true);
  expect(check({}), 'a missing package').toBe(false);
  expect(check({ 'node_modules/a': { version: '2' } }), 'another version').toBe(false);
  expect(check({ ...a, 'node_modules/b': { version: '1' } }), 'an extra package').toBe(false);
  expect(check(a, { dependencies: { a: '2' } }), 'an outdated lockfile').toBe(false);
});
