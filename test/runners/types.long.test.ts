import { spawnSync } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

import { sample } from '../support/sample.ts';
import { Installed } from './installed.ts';

const TSCONFIG = join(import.meta.dirname, '../../tsconfig.json');
const PROGRAM = `import { check, Retry, simulate, simulation, type NodeEnv } from 'splitbrain';
import * as bun from 'splitbrain/bun';
import * as jest from 'splitbrain/jest';
import * as node from 'splitbrain/node-test';
import * as resilience from 'splitbrain/resilience';
import { redis } from 'splitbrain/services';
import * as vitest from 'splitbrain/vitest';

export const idOf = (env: NodeEnv): number => env.id;
export const library = [check, simulate, simulation];
export const oneClass: typeof resilience.Retry = Retry;
export const withRedis = simulation({ name: 'cache', services: { cache: redis() } });
export const tests = [bun, jest, node, vitest].map(({ simTest, campaign }) => [simTest, campaign]);
`;

let installed: Installed;

beforeAll(() => {
  installed = new Installed();
});
afterAll(() => {
  installed.remove();
});

/** TypeScript before version 6 defaults to `node10` for CommonJS. */
it.each([
  ...sample(
    [
      ['typescript-oldest', 'node10', 'commonjs', 'commonjs'],
      ['typescript-oldest', 'nodenext', 'nodenext', 'module'],
      ['typescript-oldest', 'node16', 'node16', 'commonjs'],
      ['typescript-oldest', 'bundler', 'esnext', 'module'],
    ],
    1,
  ),
  ['typescript-newest', 'node16', 'node16', 'commonjs'],
  ['typescript-newest', 'nodenext', 'nodenext', 'module'],
  ['typescript-newest', 'bundler', 'esnext', 'module'],
])(
  '%s accepts the type declarations with moduleResolution %s',
  (compiler, resolution, module, type) => {
    const project = installed.project(`${compiler}-${resolution}`, {
      'package.json': JSON.stringify({ type }),
      'program.ts': PROGRAM,
    });
    const options = `--noEmit --strict --esModuleInterop --skipLibCheck false --skipDefaultLibCheck --target es2022 --types node --module ${module} --moduleResolution ${resolution}`;
    expectToCompile(compiler, project, [...options.split(' '), 'program.ts']);
  },
);

const MATCHERS = `import { expect } from 'vitest';
import { historyMatchers } from 'splitbrain/vitest';

expect.extend(historyMatchers);
expect([]).not.toBeLinearizable();
expect([]).toSatisfy('causal');
expect(1).toSatisfy((value: number) => value > 0);
await expect(Promise.resolve([])).resolves.toHaveAnomaly('G0');
// @ts-expect-error
expect([]).toSatisfy(1);
`;

it.each(['vitest', 'vitest-newest'])('the matchers have types in %s', (name) => {
  const project = installed.project(name, { 'matchers.mts': MATCHERS });
  // A copy of the declarations finds the Vitest of this project.
  const [from, to] = [join(installed.folder, 'node_modules'), join(project, 'node_modules')];
  for (const file of ['package.json', 'dist'])
    cpSync(join(from, 'splitbrain', file), join(to, 'splitbrain', file), { recursive: true });
  symlinkSync(join(from, name), join(to, 'vitest'));
  const options = '--noEmit --strict --module nodenext --types node matchers.mts';
  expectToCompile('typescript-newest', project, options.split(' '));
});

it("the shipped TypeScript examples and templates compile with the project's strict options", () => {
  const project = installed.project('examples', {
    'package.json': JSON.stringify({ type: 'module' }),
    'tsconfig.json': JSON.stringify({
      extends: TSCONFIG,
      include: ['examples', 'templates'],
      exclude: [],
    }),
  });
  for (const folder of ['examples', 'templates'])
    cpSync(join(installed.folder, 'node_modules', 'splitbrain', folder), join(project, folder), {
      recursive: true,
    });
  expectToCompile('typescript-newest', project, []);
});

function expectToCompile(compiler: string, project: string, args: readonly string[]): void {
  const tsc = join(installed.folder, 'node_modules', compiler, 'bin', 'tsc');
  const { status, stdout } = spawnSync(process.execPath, [tsc, ...args], {
    cwd: project,
    encoding: 'utf8',
  });
  expect(stdout).toBe('');
  expect(status).toBe(0);
}
