import { expect, it } from 'vitest';

import { check } from '../../../src/checker/index.ts';
import { scriptHistory } from '../consistency/lattice/scripted-history.ts';

it.each([
  [-7, -3],
  [-7, 4],
  [-1_000_000, 1_000_000],
  [1, 2],
])('a register with the values %i and %i has the same verdicts', (first, second) => {
  const checkRead = (value: number) =>
    check(scriptHistory(`c1 write x ${first}`, `c1 write x ${second}`, `c2 read x ${value}`));
  expect([checkRead(second).verdict, checkRead(first).verdict]).toEqual(['holds', 'violated']);
});
