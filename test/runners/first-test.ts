import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format } from 'oxfmt';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { cliIn } from '../e2e/cli.ts';
import { Installed, type Output } from './installed.ts';

const manifest = (fields: object): string => JSON.stringify(fields);

/** Typical user projects, each with the test command that `init` should print. */
const PROJECTS: Readonly<Record<string, [line: string, files: Readonly<Record<string, string>>]>> =
  {
    'nothing yet': ['npx vitest run simulation/order-numbers.test.ts', {}],
    'vitest, JavaScript': [
      'npx vitest run simulation/order-numbers.test.mjs',
      { 'package.json': manifest({ devDependencies: { vitest: '4' } }), 'src/index.js': '' },
    ],
    'jest as it comes': [
      'npx jest simulation/order-numbers.test.js',
      { 'package.json': manifest({ devDependencies: { jest: '30' } }) },
    ],
    'jest, ES modules': [
      'npx jest simulation/order-numbers.test.cjs',
      { 'package.json': manifest({ type: 'module', devDependencies: { jest: '30' } }) },
    ],
    'ts-jest': [
      'npx jest simulation/order-numbers.test.ts',
      {
        'package.json': manifest({
          devDependencies: { jest: '30', 'ts-jest': '29' },
          jest: { preset: 'ts-jest' },
        }),
      },
    ],
    'jest, TypeScript by babel': [
      'npx jest simulation/order-numbers.test.ts',
      {
        'package.json': manifest({
          devDependencies: { jest: '30', '@babel/preset-typescript': '7' },
        }),
        'babel.config.js': `module.exports = {
          presets: [['@babel/preset-env', { targets: { node: 'current' } }], '@babel/preset-typescript'],
        };`,
      },
    ],
    'node --test': [
      'node --test simulation/order-numbers.test.mjs',
      { 'package.json': manifest({ scripts: { test: 'node --test' } }) },
    ],
    bun: [
      'bun test simulation/order-numbers.test.ts',
      { 'package.json': manifest({ scripts: { test: 'bun test' } }) },
    ],
  };

/** One project for each runner. Together they have TypeScript, CommonJS and ES modules. */
export const MAIN_PROJECTS = ['nothing yet', 'jest as it comes', 'node --test', 'bun'];
/** These differ from one of the main projects in how the runner loads the files. */
export const OTHER_PROJECTS = Object.keys(PROJECTS).filter((name) => !MAIN_PROJECTS.includes(name));

const FAILURE = 'two orders have the number 1';
const FIXED_LINE = 'const number = `${this.env.incarnation}-${this.orders}`;';

/**
 * Tests the example that `init` writes. In the projects of `whole`, the tests also follow the steps
 * after the first failure, and in those of `firstRun` they do not.
 */
export function testFirstTest(whole: readonly string[], firstRun: readonly string[] = []): void {
  const traces = new Set<string>();
  let installed: Installed;

  beforeAll(() => {
    installed = new Installed();
  });
  afterAll(() => {
    installed.remove();
  });

  describe.each([...whole, ...firstRun])('splitbrain init: %s', (name) => {
    const [line, files] = PROJECTS[name]!;
    let folder: string;
    let first: Output;

    /** Skips npx, which takes half a second to find a command that is on the PATH here. */
    const run = (command: string): Output => installed.run(folder, `npx() { "$@"; }; ${command}`);

    beforeAll(async () => {
      folder = installed.project(name.replace(/\W+/g, '-'), files);
      const { code, stdout } = await cliIn(folder, ['init']);
      expect(stdout).toContain(line);
      expect(code).toBe(0);
      first = run(line);
    });

    it('the generated test finds the bug with the same trace in every runner', () => {
      expect(first.text).toContain(FAILURE);
      traces.add(/trace \w+/.exec(first.text)![0]);
      expect(traces.size).toBe(1);
      expect(first.code).toBe(1);
    });

    it('the generated files are formatted', async () => {
      const style = { printWidth: 100, singleQuote: true };
      for (const file of readdirSync(join(folder, 'simulation'))) {
        const filepath = join(folder, 'simulation', file);
        const text = readFileSync(filepath, 'utf8');
        expect(await format(filepath, text, style)).toEqual({ code: text, errors: [] });
      }
    });

    if (!whole.includes(name)) return;

    it('the printed command reproduces the failure', () => {
      const { code, text } = run(/Reproduce +(.+)/.exec(first.text)![1]!);
      expect(text).toContain(FAILURE);
      expect(code).toBe(1);
    });

    it('the CLI can open the failed run without the test runner', () => {
      const { text } = run('npx splitbrain replay last-failed');
      expect(text).toContain(FAILURE);
      expect(text).toContain('verified');
    });

    it('fuzz finds the same bug without a file name', () => {
      const { code, text } = run('npx splitbrain fuzz --seeds 1 --workers 0 --no-shrink');
      expect(text).toContain(FAILURE);
      expect(code).toBe(1);
    });

    it('the test passes with the fix from its comment', () => {
      const [simulation] = readdirSync(join(folder, 'simulation'));
      const file = join(folder, 'simulation', simulation!);
      const text = readFileSync(file, 'utf8');
      expect(text).toContain(`// ${FIXED_LINE}`);
      writeFileSync(
        file,
        text.replace(/(?<=^ +)const number = .*$/m, () => FIXED_LINE),
      );
      expect(run(line)).toMatchObject({ code: 0 });
    });
  });
}
