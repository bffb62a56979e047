import { describe, expect, it } from 'vitest';
import { IncrementalChecker } from '../../src/checker/linearizability/stream/incremental-checker.ts';
import { matchMessage } from '../message.ts';

describe('the incremental checker', () => {
  it('rejects an unknown operation, a second open operation and a completion without an invocation', () => {
    const checker = new IncrementalChecker('register');
    expect(() => {
      checker.invoke(1, 'pop', undefined, null);
    }).toThrow(matchMessage('"pop"'));
    checker.invoke(1, 'read', undefined, null);
    expect(() => {
      checker.invoke(1, 'read', undefined, null);
    }).toThrow(matchMessage());
    expect(() => checker.complete(2, 'ok')).toThrow(matchMessage());
    expect(() => new IncrementalChecker('teapot')).toThrow(/unknown model "teapot"/);
  });
});

it('the incremental checker keeps the position of the first violation', () => {
  const checker = new IncrementalChecker('kv', { initial: 0 });
  checker.invoke('a', 'get', 'x', null, 'first');
  checker.invoke('a', 'get', 'y', null, 'second');
  checker.invoke('b', 'get', 'z', null);
  expect(checker.complete('first', 'ok', 0)).toBeUndefined();
  const violation = checker.complete('second', 'ok', 1);
  expect(violation).toMatchObject({ event: 4, operation: 1, key: 'y' });
  expect(checker.complete('b', 'ok', 2)).toBe(violation);
  expect(checker.violation).toBe(violation);
});
