import { expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { historyMatchers } from '../../../src/testing/matchers/history-matchers.ts';
import { sequence, type Step } from './sequence.ts';

const fail = (f: string, input: string): Step => [0, f, input, input, 'fail'];
const read = (output: string, f = 'read'): Step => [1, f, 'nil', output];
const TRANSFER = '{:from 0, :to 1, :amount 1}';

it.each<[string, Step[], string]>([
  ['bank', [[0, 'transfer', TRANSFER], read('{0 1, 1 3}')], 'only one read'],
  ['bank', [read('{}'), [0, 'transfer', TRANSFER], read('{}')], 'no read returned a balance'],
  ['bank', [read('{0 2}'), fail('transfer', TRANSFER), read('{0 2}')], 'no transfer succeeded'],
  ['bank', [read('{0 2}'), read('{0 2}'), [0, 'transfer', TRANSFER]], 'every read ended before'],
  ['set-full', [fail('add', '1'), [2, 'add', '2', '2', 'info'], read('[]')], 'no add succeeded'],
  ['broadcast', [fail('broadcast', '1'), read('[]')], 'no broadcast succeeded'],
  ['total-queue', [fail('enqueue', '1'), read('[]', 'drain')], 'no enqueue succeeded'],
  ['counter-bounds', [fail('add', '1'), read('0')], 'no write succeeded'],
  ['eventual-counter', [fail('add', '1'), read('0')], 'no write succeeded'],
  ['monotonic', [fail('inc', '0'), read('{0 0}'), read('{0 0}')], 'no write succeeded'],
  ['monotonic-rows', [fail('add', 'nil'), read('[]')], 'no add succeeded'],
  ['causal-register', [fail('write', '1'), read('0')], 'no write succeeded'],
  ['causal-reverse', [fail('write', '1'), read('[]')], 'no write succeeded'],
  ['dirty-reads', [fail('write', '1'), read('[0 0]')], 'no write succeeded'],
  ['strong-reads', [fail('write', '1'), read('[]', 'strong-read')], 'no write succeeded'],
  ['sequential', [fail('write', '1'), [1, 'read', '1', '[1 [nil nil]]']], 'no write succeeded'],
  ['long-fork', [fail('txn', '[[:w 0 1]]'), [1, 'txn', '[[:r 0 nil]]']], 'no write succeeded'],
  ['unique-ids', [read('4', 'generate'), fail('generate', 'nil')], 'only one id'],
  ['leader', [read('["n1" 1]', 'leader')], 'only one operation'],
  ['predicate-inserts', [[0, 'insert', '[1 [nil 1]]']], 'no two inserts'],
])('%s is vacuous when no result could be wrong (%#)', (model, steps, reason) => {
  expect(check(sequence(...steps), { model }).vacuous).toContain(reason);
});

it('a queue that was emptied only before the enqueues is inconclusive', () => {
  expect(check(sequence(read('[]', 'drain'), [0, 'enqueue', '1'])).verdict).toBe('inconclusive');
});

it('names a key that was not checked when others were', () => {
  const history = sequence(
    [0, 'add', '[1 7]'],
    [0, 'add', '[2 7]'],
    [0, 'read', '[1 nil]', '[1 [7]]'],
  );
  const { verdict, vacuous, notes } = check(history);
  expect([verdict, vacuous]).toEqual(['holds', undefined]);
  expect(notes).toContain('1 of 2 keys were not fully checked. For 2, nothing was ever read.');
});

it('a matcher throws when every read or every write failed', () => {
  const unread = sequence([0, 'write', '1'], fail('read', 'nil'));
  expect(() => historyMatchers.toBeLinearizable(unread)).toThrow('no read succeeded');
  const unwritten = sequence(fail('add', '1'), read('[]'));
  expect(() => historyMatchers.toSatisfy(unwritten, 'set-full')).toThrow('no add succeeded');
});
