import { describe, expect, it } from 'vitest';
import { checkAll, type CheckAllOptions } from '../../../src/checker/index.ts';
import { HistoryBuilder } from '../../../src/history/history-builder.ts';

/** Parses lines such as `1 w:x:1 r:y:[2]`, whose first word is the client. */
function checkTransactions(lines: string[], options: CheckAllOptions = {}) {
  const builder = new HistoryBuilder();
  for (const [client, ...words] of lines.map((line) => line.split(' '))) {
    const steps = words
      .map((word) => word.split(':'))
      .map(([f, key, value]) => [f, key, JSON.parse(value!) as unknown]);
    builder.invoke(client!, 'txn', undefined, steps);
    builder.complete(client!, 'ok', steps);
  }
  return checkAll(builder.build(), { only: ['weak-causal'], ...options }).verdicts[0]!;
}

describe('causal consistency of transactions', () => {
  it.each([
    ['an overwritten value', ['1 w:a:1 w:b:1', '2 r:a:1 w:b:2', '3 w:c:1', '2 r:b:1']],
    ['an effect without its cause', ['1 w:x:1', '2 r:x:1 w:y:1', '3 r:y:1 r:x:null']],
    ['parts of two writers', ['1 w:x:1 w:y:1', '2 w:x:2 w:y:2', '3 r:x:1 r:y:2']],
    ['appends against their causal order', ['1 append:x:1', '1 append:x:2', '2 r:x:[2,1]']],
    ['a set that shrinks', ['1 w:x:1', '2 w:x:2', '3 r:x:[1,2]', '3 r:x:[2]']],
  ])('explains a read of %s', (_name, lines) => {
    const { verdict, coreIsMinimal, explanation } = checkTransactions(lines);
    expect([verdict, coreIsMinimal]).toEqual(['violated', true]);
    expect(explanation).toMatchSnapshot();
  });

  it.each([
    ['a long fork', ['1 w:x:1', '2 w:y:1', '3 r:x:1 r:y:null', '4 r:x:null r:y:1']],
    ['a lost update', ['1 r:x:null w:x:1', '2 r:x:null w:x:2']],
    ['lists that merge', ['1 append:x:1 r:x:[1]', '2 append:x:2 r:x:[2]', '2 r:x:[1,2]']],
  ])('allows %s, which is not sequential', (_name, lines) => {
    expect(checkTransactions(lines).verdict).toBe('holds');
    expect(checkTransactions(lines, { only: ['sequential'] }).verdict).toBe('violated');
  });

  it.each([
    [['1 w:x:1', '2 r:x:0'], 0],
    [['1 append:x:1', '2 r:x:[0,1]'], [0]],
  ])('applies the initial value to %j', (lines, initial) => {
    expect(checkTransactions(lines).verdict).toBe('violated');
    expect(checkTransactions(lines, { initial }).verdict).toBe('holds');
  });

  it('is inconclusive if the search among repeated values exceeds its budget', () => {
    const lines = ['1 w:x:1', '2 w:x:1', '3 r:x:1'];
    expect(checkTransactions(lines).verdict).toBe('holds');
    const options = { memoryBudget: { pairingWork: 1 } };
    expect(checkTransactions(lines, { ...options, independently: true }).verdict).toBe(
      'inconclusive',
    );
    // A stronger level passes, which settles this one.
    expect(checkTransactions(lines, options).verdict).toBe('holds');
  });

  it('names the levels that apply', () => {
    expect(checkTransactions(['1 w:x:1', '2 r:x:1'], { only: ['pram'] }).reason).toMatch(
      /sequential, causal/,
    );
  });
});
