import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format } from 'oxfmt';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { Installed, type Output } from './installed.ts';
import { sample } from '../support/sample.ts';

let installed: Installed;

beforeAll(() => {
  installed = new Installed();
});
afterAll(() => {
  installed.remove();
});

/** Skips npx, which takes half a second to find a command that is on the PATH here. */
function run(project: string, line: string): Output {
  return installed.run(project, `npx() { "$@"; }; ${line}`);
}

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

const traces = new Set<string>();

const FIXED_LINE = 'const number = `${this.env.incarnation}-${this.orders}`;';

describe.each(sample(Object.entries(PROJECTS), 2))('splitbrain init: %s', (name, [line, files]) => {
  let project: string;
  let first: Output;

  beforeAll(() => {
    project = installed.project(name.replace(/\W+/g, '-'), files);
    const { code, text } = run(project, 'npx splitbrain init');
    expect(text).toContain(line);
    expect(code).toBe(0);
    first = installed.run(project, line);
  });

  it('the generated test finds the bug with the same trace in every runner', () => {
    expect(first.text).toContain('two orders have the number 1');
    traces.add(/trace \w+/.exec(first.text)![0]);
    expect(traces.size).toBe(1);
    expect(first.code).toBe(1);
  });

  it('the generated files are formatted', async () => {
    const style = { printWidth: 100, singleQuote: true };
    for (const file of readdirSync(join(project, 'simulation'))) {
      const filepath = join(project, 'simulation', file);
      const text = readFileSync(filepath, 'utf8');
      expect(await format(filepath, text, style)).toEqual({ code: text, errors: [] });
    }
  });

  it('the printed command reproduces the failure', () => {
    const again = /Reproduce +(.+)/.exec(first.text)![1]!;
    const { code, text } = run(project, again);
    expect(text).toContain('two orders have the number 1');
    expect(code).toBe(1);
  });

  it('the CLI can open the failed run without the test runner', () => {
    const { text } = run(project, 'npx splitbrain replay last-failed');
    expect(text).toContain('two orders have the number 1');
    expect(text).toContain('verified');
  });

  it('fuzz finds the same bug without a file name', () => {
    const { code, text } = run(project, 'npx splitbrain fuzz --seeds 1 --workers 0 --no-shrink');
    expect(text).toContain('two orders have the number 1');
    expect(code).toBe(1);
  });

  it('the test passes with the fix from its comment', () => {
    const [simulation] = readdirSync(join(project, 'simulation'));
    const file = join(project, 'simulation', simulation!);
    const text = readFileSync(file, 'utf8');
    expect(text).toContain(`// ${FIXED_LINE}`);
    writeFileSync(
      file,
      text.replace(/(?<=^ +)const number = .*$/m, () => FIXED_LINE),
    );
    expect(run(project, line)).toMatchObject({ code: 0 });
  });
});
