import { expect, test } from 'vitest';
import { check, type Model } from '../../../src/checker/index.ts';
import { parseHistory } from '../../../src/history/index.ts';

const model: Model = {
  name: 'account',
  functions: ['deposit', 'read', 'balance'],
  init: () => 0,
  step(state, { f, input, output }) {
    if (f === 'deposit') return (state as number) + (input as number);
    return output === undefined || output === state ? state : undefined;
  },
};

const checkRows = (...rows: string[]) =>
  check(parseHistory(['client,op,value,start,end', ...rows].join('\n')).history, { model });

test('the only value of a custom query is its result', () => {
  const rows = ['1,deposit,5,1,2', '1,deposit,0,3,4', '1,read,5,5,6'];
  expect(checkRows(...rows).verdict).toBe('holds');
  expect(checkRows(...rows).vacuousCause).toBeUndefined();
  expect(checkRows(...rows, '1,balance,7,7,8').verdict).toBe('violated');
});

test('the library names parseHistory() for an array of whole operations', () => {
  const rows = [{ client: 0, op: 'read', value: 1, start: 10, end: 20 }];
  expect(() => check(rows as never)).toThrow(/parseHistory/);
  expect(check(parseHistory(JSON.stringify(rows)).history, { model }).verdict).toBe('violated');
});
