import { expect, it } from 'vitest';

import { follow, listCodes } from './follow-guide.ts';
import { ReaderProject } from './reader-project.ts';

it.each([
  ['../reference/custom-protocols.md', '1..1', [0, 0, 1, 0, 0, 1, 1]],
  ['adapters.md', '1..1', [0, 0]],
  ['change-a-rule.md', '20..20', [0, 1, 1, 0, 0]],
])('the commands of %s end as it says', async (page, seeds, codes) => {
  await using project = new ReaderProject();
  expect(listCodes(await follow(project, page, seeds))).toEqual(codes);
});
