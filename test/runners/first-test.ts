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
      { 'package.json': manifest({ devDependencies: { vitest: '5' } }), 'src/index.js': '' },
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
          devDependencies: { jest: '30', '@babel/preset-typescript': '8' },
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

const FAILURE = 'two orders have the number 1';
const FIXED_LINE = 'const number = `${this.env.incarnation}-${this.orders}`;';

/** Describes what a test does after `init`: run the example, open it in the CLI, reproduce it, and fix it. */
type Step = 'run' | 'open' | 'reproduce' | 'fix';

/** Tests the example that `init` writes, with the given steps in each project. */
export function testFirstTest(stepsByProject: Readonly<Record<string, readonly Step[]>>): void {
  const traces = new Set<string>();
  let installed: Installed;

  beforeAll(() => {
    installed = new Installed();
  });
  afterAll(() => {
    installed.remove();
  });

  describe.each(Object.entries(stepsByProject))('splitbrain init: %s', (name, steps) => {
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
    });

    if (steps.includes('run'))
      it('the generated test finds the bug with the same trace in every runner', () => {
        first = run(line);
        expect(first.text).toContain(FAILURE);
        traces.add(/trace \w+/.exec(first.text)![0]);
        expect(traces.size).toBe(1);
        expect(/Reproduce +(.+)/.exec(first.text)![1]).toMatch(
          new RegExp(`^SPLITBRAIN_SEED=\\d+ ${line.replaceAll(' ', ' (?:.+ )?')}$`),
        );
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

    if (steps.includes('reproduce'))
      it('the printed command reproduces the failure', () => {
        const { code, text } = run(/Reproduce +(.+)/.exec(first.text)![1]!);
        expect(text).toContain(FAILURE);
        expect(code).toBe(1);
      });

    if (steps.includes('open'))
      it('the CLI opens the failed run, and fuzz finds it without a file name', () => {
        // Only the project's own copy finds the runner's packages.
        const { text } = run('npx splitbrain replay last-failed');
        expect(text).toContain(FAILURE);
        expect(text).toContain('verified');
        const fuzz = run('npx splitbrain fuzz --seeds 1 --workers 0 --no-shrink');
        expect(fuzz).toMatchObject({ code: 1, text: expect.stringContaining(FAILURE) });
      });

    if (steps.includes('fix'))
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
