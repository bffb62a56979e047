import { it } from 'vitest';

import { selectSlice } from '../support/seeds.ts';
import {
  CHECKOUT,
  createProject,
  expectOnlySplitbrain,
  GIT_URL,
  PACKED,
  run,
} from './install-project.ts';

it.for(selectSlice([PACKED, GIT_URL, CHECKOUT], 3))(
  'builds a fresh clone, and installs it with %s',
  (line) => {
    const project = createProject();
    run(project, 'git clone "$ROOT" ../splitbrain');
    // This builds everything but the declarations.
    if (line === CHECKOUT) run(project, 'cd ../splitbrain && npm ci');
    run(project, line!);
    expectOnlySplitbrain(project);
  },
);
