import { expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { historyMatchers } from '../../../src/api/matchers/history-matchers.ts';
import { matchMessage } from '../../message.ts';
import { sequence, type Step } from './sequence.ts';

const fail = (f: string, input: string): Step => [0, f, input, input, 'fail'];
const read = (output: string, f = 'read'): Step => [1, f, 'nil', output];
const TRANSFER = '{:from 0, :to 1, :amount 1}';

it.each<[string, Step[], string]>([
  ['bank', [[0, 'transfer', TRANSFER], read('{0 1, 1 3}')], matchMessage('read')],
  ['bank', [read('{}'), [0, 'transfer', TRANSFER], read('{}')], matchMessage('read')],
  ['bank', [read('{0 2}'), fail('transfer', TRANSFER), read('{0 2}')], matchMessage('transfer')],
  ['bank', [read('{0 2}'), read('{0 2}'), [0, 'transfer', TRANSFER]], matchMessage('read')],
  ['set-full', [fail('add', '1'), [2, 'add', '2', '2', 'info'], read('[]')], matchMessage('add')],
  ['broadcast', [fail('broadcast', '1'), read('[]')], matchMessage('broadcast')],
  ['total-queue', [fail('enqueue', '1'), read('[]', 'drain')], matchMessage('enqueue')],
  ['counter-bounds', [fail('add', '1'), read('0')], matchMessage('write')],
  ['eventual-counter', [fail('add', '1'), read('0')], matchMessage('write')],
  ['monotonic', [fail('inc', '0'), read('{0 0}'), read('{0 0}')], matchMessage('write')],
  ['monotonic-rows', [fail('add', 'nil'), read('[]')], matchMessage('add')],
  ['causal-register', [fail('write', '1'), read('0')], matchMessage('write')],
  ['causal-reverse', [fail('write', '1'), read('[]')], matchMessage('write')],
  ['dirty-reads', [fail('write', '1'), read('[0 0]')], matchMessage('write')],
  ['strong-reads', [fail('write', '1'), read('[]', 'strong-read')], matchMessage('write')],
  ['sequential', [fail('write', '1'), [1, 'read', '1', '[1 [nil nil]]']], matchMessage('write')],
  ['long-fork', [fail('txn', '[[:w 0 1]]'), [1, 'txn', '[[:r 0 nil]]']], matchMessage('write')],
  ['unique-ids', [read('4', 'generate'), fail('generate', 'nil')], matchMessage('ID')],
  ['leader', [read('["n1" 1]', 'leader')], matchMessage()],
  ['predicate-inserts', [[0, 'insert', '[1 [nil 1]]']], matchMessage(/insert/)],
])('%s is not exercised when no result could be wrong (%#)', (model, steps, reason) => {
  expect(check(sequence(...steps), { model }).vacuous).toEqual(reason);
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
  expect(notes).toEqual(matchMessage(1, 2));
});

it('a matcher throws when every read or every write failed', () => {
  const unread = sequence([0, 'write', '1'], fail('read', 'nil'));
  expect(() => historyMatchers.toBeLinearizable(unread)).toThrow(matchMessage('read'));
  const unwritten = sequence(fail('add', '1'), read('[]'));
  expect(() => historyMatchers.toSatisfy(unwritten, 'set-full')).toThrow('no add succeeded');
});
