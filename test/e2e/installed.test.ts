import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, it } from 'vitest';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
let project = '';

/** What `npm install splitbrain` leaves: the package below node_modules, its dependencies beside it. */
beforeAll(() => {
  project = mkdtempSync(join(tmpdir(), 'splitbrain-installed-'));
  const installed = join(project, 'node_modules', 'splitbrain');
  mkdirSync(installed, { recursive: true });
  const { dependencies, files } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    readonly dependencies: Readonly<Record<string, string>>;
    readonly files: readonly string[];
  };
  for (const part of [...files.filter((name) => !name.startsWith('!')), 'package.json'])
    cpSync(join(ROOT, part), join(installed, part), { recursive: true });
  for (const name of Object.keys(dependencies))
    symlinkSync(join(ROOT, 'node_modules', name), join(project, 'node_modules', name));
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
  expect(run('showcase')).toContain('linearizable violated, as declared');
});

it('the examples that come with the package run where they were installed', () => {
  expect(run('node_modules/splitbrain/examples/seats.sim.ts')).toContain('✓ shop');
});

it('has no script that npm warns about whoever installs it', () => {
  const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    readonly scripts: Readonly<Record<string, string>>;
  };
  const warnedOf = ['preinstall', 'install', 'postinstall', 'prepare'];
  expect(warnedOf.filter((name) => name in scripts)).toEqual([]);
});
