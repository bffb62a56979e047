import { describe, expect, it } from 'vitest';

import { describeInterruption } from '../../../src/sim/faults/file-change-text.ts';

describe('describeInterruption', () => {
  it.each([
    [['empty data/a'], 'write data/a', 'after it truncated a, before it wrote the contents'],
    [['create a'], 'write b', 'after it created a, before it wrote to b'],
    [[], 'rename data/a -> data/b', 'before it renamed a to b'],
    [
      ['create a', 'write a', 'sync a'],
      'unlink b',
      'after it created a, wrote to a and fsynced a, before it deleted b',
    ],
    [['append log'], 'sync', 'after it appended to log, before it called fsync'],
    [[], 'cut to 5 bytes data/a', 'before it truncated a to 5 bytes'],
    [[], 'write data/a (deleted)', 'before it wrote to a (deleted)'],
    [[], 'chmod a', 'before it called chmod on a'],
  ])('describes case %# in the past tense', (completed, next, expected) => {
    expect(describeInterruption(completed, next)).toBe(expected);
  });
});
