import { expect, it } from 'vitest';

import { checkAll } from '../../../../src/checker/consistency/lattice/check-all.ts';
import type { Consistency } from '../../../../src/checker/consistency/lattice/consistency.ts';
import { scriptHistory } from './scripted-history.ts';

it('onVerdict reports the verdicts that were reached before an interruption', () => {
  const history = scriptHistory('c0 write x 1', 'c0 read x null');
  const only = ['linearizable', 'sequential', 'read-your-writes'] as const;
  const known: [Consistency, string][] = [];
  const runCheck = (): unknown =>
    checkAll(history, {
      only,
      onVerdict: ({ consistency, verdict }) => {
        known.push([consistency, verdict]);
        if (known.length === 2) throw new Error('interrupted');
      },
    });
  expect(runCheck).toThrow('interrupted');
  expect(known).toEqual([
    ['linearizable', 'violated'],
    ['sequential', 'violated'],
  ]);
});
