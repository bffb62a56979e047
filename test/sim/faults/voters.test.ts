import { expect, it } from 'vitest';

import { Voters } from '../../../src/sim/faults/voters.ts';

it('counts a change only after it is confirmed', () => {
  const voters = new Voters([0, 1, 2]);
  const confirm = voters.attempt(2, false);
  expect([voters.getStatus(2), voters.mayRemove(1)]).toEqual(['unknown', false]);
  confirm(10);
  expect([voters.getStatus(2, 10), voters.getStatus(2, 11)]).toEqual(['unknown', 'removed']);
  voters.attempt(2, true)(20);
  expect([voters.list('voter'), voters.mayRemove(1)]).toEqual([[0, 1, 2], true]);
});

it('accepts the confirmation of an earlier attempt at the same change', () => {
  const voters = new Voters([0, 1, 2]);
  const first = voters.attempt(2, false);
  voters.attempt(2, false);
  first(10);
  expect(voters.getStatus(2)).toBe('removed');
});

it('does not know the result if a removal is confirmed after a later addition', () => {
  const voters = new Voters([0, 1, 2]);
  const confirmRemoval = voters.attempt(2, false);
  voters.attempt(2, true)(10);
  confirmRemoval(20);
  expect(voters.getStatus(2)).toBe('unknown');
});
