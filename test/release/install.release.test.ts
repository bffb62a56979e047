import { it } from 'vitest';

import { CHECKOUT, createProject, expectOnlySplitbrain, GIT_URL, run } from './install-project.ts';

it.for([GIT_URL, CHECKOUT])('builds a fresh clone, and installs it with %s', (line) => {
  const project = createProject();
  run(project, 'git clone "$ROOT" ../splitbrain');
  // This builds everything but the declarations.
  if (line === CHECKOUT) run(project, 'cd ../splitbrain && npm ci');
  run(project, line!);
  expectOnlySplitbrain(project);
});

it('installs with the commands that init prints', () => {
  const project = createProject();
  const printed = run(project, 'node "$ROOT/bin/splitbrain.js" init --example');
  for (const [, command] of printed.matchAll(/^ {2}(npm .*?) {3}/gm)) run(project, command!);
  expectOnlySplitbrain(project);
});
