import { expect, test } from 'vitest';

import {
  findBrokenAssumption,
  findFailure,
  readSubject,
  shrinkFoundFailure,
} from '../../src/search/index.ts';
import { openBundled } from '../page/playground/random-actions.ts';

test.for([
  ['playground-redlock', expect.stringContaining('lease')],
  ['playground-2pc', expect.stringContaining('disk')],
  ['playground-raft', null],
])('the search breaks %s, and names an assumption only if it broke one', ([name, assumption]) => {
  const search = findFailure(readSubject(openBundled(name).editable, name), []);
  let found = null;
  for (let run = 0; found === null && run < 500; run += 1) found = search.next().value;
  expect(findBrokenAssumption(found, shrinkFoundFailure(found, 60_000))).toEqual(assumption);
});
