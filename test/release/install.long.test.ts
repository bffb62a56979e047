import { it } from 'vitest';

import { createProject, expectOnlySplitbrain, PACKED, run } from './install-project.ts';

it(`installs with ${PACKED}`, () => {
  const project = createProject();
  run(project, `ln -s "$ROOT" ../splitbrain && ${PACKED}`);
  expectOnlySplitbrain(project);
});
