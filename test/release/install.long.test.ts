import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'vitest';

import { commit, git } from '../support/git.ts';
import {
  CHECKOUT,
  createProject,
  expectOnlySplitbrain,
  GIT_URL,
  PACKED,
  run,
} from './install-project.ts';

const ROOT = join(import.meta.dirname, '../..');

it.for([PACKED, CHECKOUT])('installs with %s', (line) => {
  const project = createProject();
  run(project, `ln -s "$ROOT" ../splitbrain && ${line!}`);
  expectOnlySplitbrain(project);
});

// The repository has the real scripts, but its build only copies this checkout's files.
it(`installs with ${GIT_URL!}`, () => {
  const project = createProject();
  const repository = join(project, '../splitbrain');
  const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as object;
  mkdirSync(repository);
  git(repository, 'init');
  run(project, 'cp -r "$ROOT/bin" "$ROOT/scenarios" "$ROOT/.gitignore" ../splitbrain');
  commit(repository, {
    'package.json': JSON.stringify({ ...manifest, devDependencies: {} }),
    'tools/build.mjs': `import { cpSync } from 'node:fs';
      cpSync(${JSON.stringify(join(ROOT, 'dist'))}, 'dist', { recursive: true });`,
  });
  run(project, GIT_URL!);
  expectOnlySplitbrain(project);
});

it('installs with the commands that init prints', () => {
  const project = createProject();
  const printed = run(project, 'node "$ROOT/bin/splitbrain.js" init --example');
  for (const [, command] of printed.matchAll(/^ {2}(npm .*?) {3}/gm)) run(project, command!);
  expectOnlySplitbrain(project);
});
