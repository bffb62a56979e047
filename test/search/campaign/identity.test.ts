// A saved failure covers only its own file and fields, unless an earlier release saved it without them.
import { expect, it } from 'vitest';

import { isSameFailure, toBucketKey } from '../../../src/search/campaign/bucket.ts';
import { isCoveredBy, overlaps, savedViolation } from '../../../src/search/campaign/identity.ts';

const save = (place: object) =>
  savedViolation.parse({ scenario: 'shop', property: 'p', kind: 'k', place });
const crash = (file?: string) =>
  save({ function: 'GET (route.js) `go()`', ...(file !== undefined && { file }) });
const half = (changed: string[], wrong: string[]) => save({ data: changed, changed, wrong });

it.each([
  ['the same file', crash('orders/route.js'), crash('orders/route.js'), true],
  ['another folder', crash('orders/route.js'), crash('users/route.js'), false],
  ['a file below the root', crash('route.js'), crash('users/route.js'), false],
  ['a base name', crash(), crash('users/route.js'), true],
  ['the same fields', half(['a'], ['b']), half(['a'], ['b']), true],
  ['another wrong field', half(['a', 'b'], ['count']), half(['a'], ['b', 'count']), false],
  ['another changed field', half(['count'], ['a', 'b']), half(['a', 'count'], ['b']), false],
  ['no fields', save({ data: ['a'] }), half(['a'], ['b']), true],
])('%s', (_, saved, failure, isSame) => {
  expect(isCoveredBy(failure, [saved])).toBe(isSame);
  expect(overlaps(saved, failure)).toBe(isSame || saved.place.data !== undefined);
  const [one, other] = [saved, failure].map((identity) => ({ ...identity, signature: 'p' }));
  expect(isSameFailure(one!, other!)).toBe(isSame);
  if (!isSame) expect(toBucketKey(one!)).not.toBe(toBucketKey(other!));
});
