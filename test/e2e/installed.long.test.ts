import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it } from 'vitest';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
let project = '';
let filesAfterInstall: Record<string, number> = {};

/** Returns the modification time of each file and folder in the installed package. */
function listInstalledFiles(): Record<string, number> {
  const installed = join(project, 'node_modules', 'splitbrain');
  const names = readdirSync(installed, { recursive: true, encoding: 'utf8' });
  return Object.fromEntries(names.map((name) => [name, statSync(join(installed, name)).mtimeMs]));
}

/** Recreates the layout of an installed package. */
beforeAll(() => {
  project = mkdtempSync(join(tmpdir(), 'splitbrain-installed-'));
  const installed = join(project, 'node_modules', 'splitbrain');
  mkdirSync(installed, { recursive: true });
  const { files } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    readonly files: readonly string[];
  };
  for (const part of [...files, 'package.json'])
    cpSync(join(ROOT, part), join(installed, part), { recursive: true });
  filesAfterInstall = listInstalledFiles();
});
afterAll(() => {
  rmSync(project, { recursive: true, force: true });
});

function run(what: string): string {
  const bin = join(project, 'node_modules', 'splitbrain', 'bin', 'splitbrain.js');
  return execFileSync(process.execPath, [bin, 'run', what, '--no-files'], {
    cwd: project,
    encoding: 'utf8',
  });
}

it('an installed package finds its scenarios from another project', () => {
  expect(run('showcase')).toContain('expected failure: linearizable violated');
});

// The test above has run it.
it('writes nothing into its own folder when it runs or is imported', () => {
  const program = "require('splitbrain'); import('splitbrain/services');";
  execFileSync(process.execPath, ['-e', program], { cwd: project });
  expect(listInstalledFiles()).toEqual(filesAfterInstall);
});

it('has no install script', () => {
  const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    readonly scripts: Readonly<Record<string, string>>;
  };
  const warnedOf = ['preinstall', 'install', 'postinstall', 'prepare'];
  expect(warnedOf.filter((name) => name in scripts)).toEqual([]);
});
