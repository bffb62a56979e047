// Checks the requirements of macOS and Windows that can be tested on Linux.
import childProcess from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';

import { installPackages } from '../../tools/build/npm.mjs';

const ROOT = join(import.meta.dirname, '../..');
const ILLEGAL_ON_WINDOWS = /[<>:"|?*\\]|[. ](\/|$)|(^|\/)(con|prn|aux|nul|com\d|lpt\d)([./]|$)/;

it('starts npm through a shell, with no path that the shell could split', () => {
  const spawn = vi.spyOn(childProcess, 'spawnSync').mockReturnValue({ status: 0 } as never);
  syncBuiltinESMExports();
  onTestFinished(() => {
    spawn.mockRestore();
    syncBuiltinESMExports();
  });
  const cwd = 'C:\\My Projects';
  installPackages(cwd);
  expect(spawn).toHaveBeenCalledWith(
    expect.not.stringContaining(cwd),
    expect.objectContaining({ cwd, shell: true }),
  );
});

it('has only file names that every host can check out', () => {
  const paths = globSync('**/*', { cwd: ROOT, exclude: ['**/node_modules'] }).map((path) =>
    path.toLowerCase(),
  );
  expect(paths).toContain('package.json');
  expect(paths.filter((path) => ILLEGAL_ON_WINDOWS.test(path))).toEqual([]);
  expect(paths.sort().filter((path, index) => path === paths[index - 1])).toEqual([]);
});

it('locks the native build tools for every host', () => {
  const { packages } = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, { optionalDependencies?: object }>;
  };
  const binaries = Object.values(packages)
    .flatMap(({ optionalDependencies = {} }) => Object.keys(optionalDependencies))
    .filter((name) => /darwin|win32/.test(name));
  expect(binaries).not.toEqual([]);
  expect(binaries.filter((name) => !(`node_modules/${name}` in packages))).toEqual([]);
});
