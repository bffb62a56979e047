import { expect, test } from 'vitest';
import { toMemory } from '../../../../src/checker/consistency/causal/memory-of-history.ts';
import {
  checkQuiescentConvergence,
  type ConvergenceOutcome,
} from '../../../../src/checker/consistency/convergence/quiescent-convergence.ts';
import type { History } from '../../../../src/history/history.ts';
import { scriptHistory } from '../lattice/scripted-history.ts';

function checkConvergence(history: History, quietFrom?: number): ConvergenceOutcome {
  const reading = toMemory(history);
  if (reading.kind !== 'memory') throw new Error(reading.reason);
  return checkQuiescentConvergence(history, reading.memory, quietFrom);
}

test('passes when the reads after the last write return its value', () => {
  const history = scriptHistory(
    'c0 write x 1',
    'c1 read x null',
    'c0 write x 2',
    'c1 read x 2',
    'c2 read x 2',
  );
  expect(checkConvergence(history)).toEqual({ verdict: 'holds', keys: 1, reads: 2 });
});

test('checks a quiescent key while another key is still being written', () => {
  const history = scriptHistory('c0 write x 1', 'c1 read x 1', 'c0 write y 1', 'c1 read x null');
  expect(checkConvergence(history)).toMatchObject({
    verdict: 'violated',
    operations: [1, 3],
    why: 'disagreement',
  });
});

test('fails when all reads agree on an overwritten, initial or unwritten value', () => {
  expect(
    checkConvergence(scriptHistory('c0 write x 1', 'c0 write x 2', 'c1 read x 1', 'c2 read x 1')),
  ).toMatchObject({
    verdict: 'violated',
    operations: [0, 1, 2],
    why: 'overwritten',
  });
  expect(checkConvergence(scriptHistory('c0 write x 1', 'c1 read x null'))).toMatchObject({
    operations: [0, 1],
    why: 'initial value',
  });
  expect(checkConvergence(scriptHistory('c0 write x 1', 'c1 read x 7'))).toMatchObject({
    operations: [1],
    why: 'never written',
  });
});

test('accepts either of two concurrent writes as the final value', () => {
  for (const winner of [1, 2]) {
    const history = scriptHistory(
      'c0 begins write x 1',
      'c1 begins write x 2',
      'c0 ends',
      'c1 ends',
      `c2 read x ${String(winner)}`,
    );
    expect(checkConvergence(history).verdict).toBe('holds');
  }
});

test('is not checked without a read after the last write', () => {
  expect(
    checkConvergence(
      scriptHistory(
        'c0 write x 1',
        'c1 begins read x 1',
        'c0 write x 2',
        'c1 ends',
        'c2 read y null',
      ),
    ).verdict,
  ).toBe('not judged');
});

test('is not checked after a write with an unknown outcome, unless quietFrom is set', () => {
  const history = scriptHistory('c0 write x 1', 'c1 write x 2 info', 'c2 read x 1', 'c2 read x 2');
  expect(checkConvergence(history).verdict).toBe('not judged');
  expect(checkConvergence(history, 4)).toMatchObject({ verdict: 'holds', reads: 1 });
  expect(checkConvergence(history, 2)).toMatchObject({
    verdict: 'violated',
    operations: [2, 3],
    why: 'disagreement',
  });
});
