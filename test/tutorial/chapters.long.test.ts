import { afterAll, beforeAll, expect, it } from 'vitest';

import { CHAPTERS, TutorialProject } from './follow-tutorial.ts';

let project: TutorialProject;
beforeAll(() => {
  project = new TutorialProject();
}, 120_000);
afterAll(() => project.remove());

// Each page continues in the folder of the previous one.
it.each(CHAPTERS)(
  'the code, commands and output of %s are current',
  { timeout: 900_000 },
  (page) => {
    project.follow(page);
    if (page !== 'README.md') project.checkTypes();
  },
);

it('the tutorial has five chapters after its introduction', () => {
  expect(CHAPTERS).toHaveLength(6);
});
