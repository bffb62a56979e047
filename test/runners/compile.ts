import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'vitest';

import type { Installed } from './installed.ts';

const PROGRAM = `import { check, simulate, simulation, type NodeEnv } from 'splitbrain';
import * as bun from 'splitbrain/bun';
import * as jest from 'splitbrain/jest';
import * as node from 'splitbrain/node-test';
import * as resilience from 'splitbrain/resilience';
import { redis } from 'splitbrain/services';
import * as vitest from 'splitbrain/vitest';

export const idOf = (env: NodeEnv): number => env.id;
export const library = [check, simulate, simulation];
export const oneClass = resilience.Retry;
export const withRedis = simulation({ name: 'cache', services: { cache: redis() } });
export const tests = [bun, jest, node, vitest].map(({ simTest, campaign }) => [simTest, campaign]);
`;

/** The compiler's `module` and the package's `type` for each `moduleResolution`. */
const RESOLUTIONS = {
  node10: ['commonjs', 'commonjs'],
  node16: ['node16', 'commonjs'],
  nodenext: ['nodenext', 'module'],
  bundler: ['esnext', 'module'],
} as const;

export function expectDeclarationsToCompile(
  installed: Installed,
  compiler: string,
  resolution: keyof typeof RESOLUTIONS,
): void {
  const [module, type] = RESOLUTIONS[resolution];
  const project = installed.project(`${compiler}-${resolution}`, {
    'package.json': JSON.stringify({ type }),
    'program.ts': PROGRAM,
  });
  const options = `--noEmit --strict --esModuleInterop --skipLibCheck false --skipDefaultLibCheck --target es2022 --types node --module ${module} --moduleResolution ${resolution}`;
  expectToCompile(installed, compiler, project, [...options.split(' '), 'program.ts']);
}

export function expectToCompile(
  installed: Installed,
  compiler: string,
  project: string,
  args: readonly string[],
): void {
  const tsc = join(installed.folder, 'node_modules', compiler, 'bin', 'tsc');
  const { status, stdout } = spawnSync(process.execPath, [tsc, ...args], {
    cwd: project,
    encoding: 'utf8',
  });
  expect(stdout).toBe('');
  expect(status).toBe(0);
}
