import { describe, expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { checkAll } from '../../../src/checker/consistency/lattice/check-all.ts';
import { readValues } from '../../../src/checker/recognition/read-values.ts';
import { parseHistory } from '../../../src/history/formats/read-history.ts';
import { matchMessage } from '../../message.ts';

/** Builds a sequential history from [name, argument, result] triples in EDN. */
function sequence(...operations: readonly (readonly [f: string, input: string, output: string])[]) {
  const events = operations.flatMap(([f, input, output], index) => [
    `{:type :invoke, :f :${f}, :value ${input}, :process ${index % 3}}`,
    `{:type :ok, :f :${f}, :value ${output}, :process ${index % 3}}`,
  ]);
  return parseHistory(events.join('\n')).history;
}

const verdict = (history: ReturnType<typeof sequence>): string =>
  checkAll(history, { only: ['linearizable'] }).verdicts[0]!.verdict;

describe('transactions are detected from their values', () => {
  it.each(['read', 'write', 'txn', 'anything'])('whatever the operation name is (%s)', (f) => {
    const history = sequence(
      [f, '[[:w x 1] [:w y 1]]', '[[:w x 1] [:w y 1]]'],
      [f, '[[:r x nil] [:r y nil]]', '[[:r x 1] [:r y nil]]'],
    );
    const report = checkAll(history, { only: ['serializable', 'linearizable'] });
    expect(report.model).toBe('rw-register');
    expect(report.verdicts.map((one) => one.verdict)).toEqual(['not judged', 'violated']);
  });

  it('including appends in operations named read and write', () => {
    const history = sequence(
      ['write', '[[:append 0 1]]', '[[:append 0 1]]'],
      ['read', '[[:r 0 nil] [:append 0 2]]', '[[:r 0 [1]] [:append 0 2]]'],
    );
    expect(checkAll(history, { only: ['strict-serializable'] })).toMatchObject({
      model: 'list-append',
      verdicts: [{ verdict: 'holds' }],
    });
  });

  it('with the keys of independent objects kept separate', () => {
    // Key x of object 1 and key x of object 2 are different registers, so both may be written with
    // 1.
    const history = sequence(
      ['txn', '[1 [[:w x 1]]]', '[1 [[:w x 1]]]'],
      ['txn', '[2 [[:w x 1]]]', '[2 [[:w x 1]]]'],
      ['txn', '[2 [[:r x nil]]]', '[2 [[:r x 1]]]'],
    );
    expect(checkAll(history, { only: ['serializable'] }).verdicts[0]!.verdict).toBe('holds');
  });

  it('and a single-operation model rejects them', () => {
    const history = sequence(['write', '[[:w x 1]]', '[[:w x 1]]']);
    expect(() => check(history, { model: 'register' })).toThrow(/--model transactions/);
    expect(() => checkAll(history, { model: 'register' })).toThrow(/--model transactions/);
  });

  it('but not from a list that is not a micro-operation', () => {
    expect(readValues(sequence(['write', '[[1 2] [3 4]]', '[[1 2] [3 4]]'])).transactions).toBe(
      false,
    );
  });
});

it('transactions that send and poll are detected as the kafka workload', () => {
  const sent = ['txn', '[[:send 5 1]]', '[[:send 5 [0 1]]]'] as const;
  const polled = '[[:poll {5 [[0 1]]}]]';
  expect(check(sequence(sent, ['poll', '[[:poll]]', polled]))).toMatchObject({ model: 'kafka' });
  expect(check(sequence(sent, ['txn', '[[:poll]]', polled]))).toMatchObject({ model: 'kafka' });
});

describe('normalization of names and numbers', () => {
  it('treats a number and its string as the same value', () => {
    const stale = sequence(['write', '1', '1'], ['write', '2', '2'], ['read', 'nil', '"1"']);
    const fresh = sequence(['Write', '"1"', 'nil'], ['READ', 'nil', '1']);
    expect(check(stale)).toMatchObject({ verdict: 'violated', anomaly: { kind: 'stale read' } });
    expect(check(fresh)).toMatchObject({
      verdict: 'holds',
      evidence: [matchMessage(1), expect.anything()],
    });
    const lists = sequence(
      ['txn', '[[:append x 1]]', 'nil'],
      ['txn', '[[:r x nil]]', '[[:r x ["1"]]]'],
    );
    const report = checkAll(lists, { only: ['serializable'] });
    expect(report.verdicts).toMatchObject([{ verdict: 'holds', evidence: [matchMessage('"1"')] }]);
  });

  it('converts nothing if both types were written, or if the number is a length', () => {
    const mixed = sequence(['write', '1', '1'], ['write', '"2"', '"2"'], ['read', 'nil', '2']);
    expect(check(mixed).verdict).toBe('violated');
    const lengths = sequence(['append', '"1"', 'nil'], ['length', 'nil', '1']);
    expect(check(lengths, { model: 'log' }).verdict).toBe('holds');
  });
});

describe('a read of nil after a write', () => {
  it('is reported in the evidence when it is ignored', () => {
    const history = sequence(['write', '1', '1'], ['read', 'nil', 'nil']);
    const expected = [expect.stringContaining('--nil-read value')];
    expect(check(history, { model: 'register' })).toMatchObject({
      verdict: 'inconclusive',
      evidence: expected,
    });
    expect(checkAll(history, { only: ['sequential'] }).verdicts).toMatchObject([
      { evidence: expected },
    ]);
    expect(check(history, { model: 'register', nilRead: 'value' }).verdict).toBe('violated');
    const before = sequence(['read', 'nil', 'nil'], ['write', '1', '1']);
    expect(check(before, { model: 'register' }).evidence).toBeUndefined();
  });
});

describe('[key value] pairs of independent objects', () => {
  it('are detected from reads that name their key', () => {
    const history = sequence(
      ['write', '[1 3]', '[1 3]'],
      ['write', '[2 5]', '[2 5]'],
      ['read', '[1 nil]', '[1 3]'],
    );
    expect(readValues(history).history.columns.keys).toEqual([1, 2]);
    expect(verdict(history)).toBe('holds');
    expect(check(history, { model: 'register' }).verdict).toBe('holds');
  });

  it('still reveal a stale read of one key', () => {
    const history = sequence(
      ['write', '[1 3]', '[1 3]'],
      ['write', '[1 4]', '[1 4]'],
      ['read', '[1 nil]', '[1 3]'],
    );
    expect(check(history, { model: 'register' })).toMatchObject({
      verdict: 'violated',
      object: '1',
    });
  });

  it('are detected from compare-and-sets alone', () => {
    const history = sequence(
      ['write', '[1 3]', '[1 3]'],
      ['cas', '[1 [3 4]]', '[1 [3 4]]'],
      ['cas', '[2 [nil 4]]', '[2 [nil 4]]'],
    );
    expect(check(history, { model: 'cas-register' }).verdict).toBe('holds');
  });

  it('are not detected in a register whose values are pairs', () => {
    const good = sequence(['write', '[1 3]', '[1 3]'], ['read', 'nil', '[1 3]']);
    const stale = sequence(
      ['write', '[1 3]', '[1 3]'],
      ['write', '[2 5]', '[2 5]'],
      ['read', 'nil', '[1 3]'],
    );
    expect(verdict(good)).toBe('holds');
    expect(verdict(stale)).toBe('violated');
  });

  it('require an option only when the history is ambiguous', () => {
    // The read's argument is a copy of its result, so 1 may or may not be a key.
    const history = sequence(['write', '[1 3]', '[1 3]'], ['read', '[1 3]', '[1 3]']);
    expect(() => check(history, { model: 'register' })).toThrow(/--independent.*--no-independent/);
    expect(check(history, { model: 'register', independent: true }).object).toBeUndefined();
    expect(readValues(history, true).history.columns.keys).toEqual([1]);
    expect(readValues(history, false).history.columns.keys).toEqual([]);
    expect(() => readValues(sequence(['write', '[1 3]', '[1 3]']))).not.toThrow();
  });

  it('are not split for a user-defined specification', () => {
    const seen: unknown[] = [];
    const history = sequence(['write', '[1 3]', '[1 3]'], ['read', '[1 nil]', '[1 3]']);
    check(history, {
      model: {
        name: 'mine',
        functions: ['write', 'read'],
        init: () => 0,
        step: (state: number, call) => (seen.push(call.input), state),
      },
    });
    expect(seen).toContainEqual([1, 3]);
  });
});

describe('maps with a key and a value', () => {
  const wrote = (key: string, value: number) => {
    const map = `{:key ${key} :value ${value}}`;
    return ['write', map, map] as const;
  };

  it.each([
    ['{:key x}', '{:key x :value 1}'],
    ['{:key x :value nil}', '{:key x :value 1}'],
    ['{:key x}', '1'],
  ])('are detected as independent objects: a read of %s that returns %s', (input, output) => {
    const apart = sequence(wrote('x', 1), wrote('y', 2), ['read', input, output]);
    expect(check(apart)).toMatchObject({
      verdict: 'holds',
      model: 'kv',
      evidence: [matchMessage(), expect.anything()],
    });
    const stale = sequence(wrote('x', 1), wrote('x', 2), ['read', input, output]);
    expect(check(stale)).toMatchObject({ verdict: 'violated', anomaly: { kind: 'stale read' } });
    expect(check(apart, { model: 'register' }).verdict).toBe('holds');
  });

  it('may hold the two values of a compare-and-set', () => {
    const swap = '{:key x :from 1 :to 3}';
    const history = sequence(wrote('x', 1), wrote('y', 2), ['cas', swap, swap]);
    expect(check(history).verdict).toBe('holds');
    const lost = sequence(wrote('x', 1), ['cas', swap, swap], ['read', '{:key x}', '1']);
    expect(check(lost).verdict).toBe('violated');
  });

  it('are rejected with advice when there are several keys and a read has none', () => {
    const history = sequence(wrote('x', 1), wrote('y', 2), ['read', 'nil', '{:key x :value 1}']);
    expect(() => check(history)).toThrow(matchMessage('#2', '--no-independent'));
    expect(check(history, { independent: false }).verdict).toBe('violated');
  });

  it('are plain elements in a queue or a set', () => {
    const [a, b] = ['{:key x :value 1}', '{:key y :value 2}'];
    const queue = sequence(['enqueue', a, a], ['enqueue', b, b], ['dequeue', 'nil', b]);
    expect(check(queue)).toMatchObject({ model: 'queue', verdict: 'violated' });
    const set = sequence(['add', a, a], ['add', b, b], ['read', 'nil', `[${a} ${b}]`]);
    expect(check(set).verdict).toBe('holds');
  });
});

describe('a queue with other operation names', () => {
  it.each([
    ['offer', 'poll'],
    ['put', 'take'],
    ['send', 'receive'],
    ['produce', 'consume'],
  ])('is detected when its results are plain elements (%s, %s)', (put, take) => {
    const puts = [
      [put, '1', '1'],
      [put, '2', '2'],
    ] as const;
    expect(check(sequence(...puts, [take, 'nil', '1']))).toMatchObject({
      verdict: 'holds',
      model: 'queue',
      evidence: [expect.stringContaining(`${put} as enqueue`), expect.anything()],
    });
    expect(check(sequence(...puts, [take, 'nil', '2'])).verdict).toBe('violated');
    const all = checkAll(sequence(...puts, [take, 'nil', '2']), { only: ['sequential'] });
    expect(all.model).toBe('queue');
  });

  it('is not detected when messages have offsets', () => {
    const history = sequence(['send', '[5 1]', '[5 [0 1]]'], ['poll', 'nil', '{5 [[0 1]]}']);
    expect(readValues(history, false).assumptions).toEqual([]);
  });

  it('keeps its names for a user-defined specification', () => {
    const model = {
      name: 'mine',
      functions: ['put', 'take'],
      init: () => 0,
      step: (state: number) => state,
    };
    const history = sequence(['put', '1', '1'], ['take', 'nil', '1']);
    expect(check(history, { model, independent: false }).verdict).toBe('holds');
  });
});

it('a read of a log that does not return a list is reported as malformed', () => {
  const history = sequence(['append', '1', '1'], ['read', 'nil', 'nil']);
  const { model, summary } = check(history, { nilRead: 'value' });
  expect(model).toBe('log');
  expect(summary).toEqual(matchMessage('c1', 'null', 'log'));
});
