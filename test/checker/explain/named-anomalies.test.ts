import { describe, expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import { matchMessage } from '../../message.ts';

/** Checks a sequence of [name, argument, result] operations, each from a different client. */
function checkSequence(
  model: string,
  ...steps: readonly (readonly [f: string, input: unknown, output?: unknown])[]
) {
  const builder = new HistoryBuilder();
  for (const [process, [f, input, output]] of steps.entries()) {
    builder.invoke(process, f, undefined, input);
    builder.complete(process, 'ok', output);
  }
  return check(builder.build(), { model, consistency: 'linearizable' });
}

describe('a violation is reported as a specific anomaly', () => {
  it('a log read that is out of order names the appends', () => {
    const { summary, context, explanation } = checkSequence(
      'log',
      ['append', 1],
      ['append', 2],
      ['read', null, [2, 1]],
    );
    expect(summary).toEqual(matchMessage('Out of order', 'c2', 2, 1));
    expect(context).toEqual([0, 1]);
    expect(explanation).toContain('#2 has 2 from #1 before 1 from #0.');
  });

  it('a log read that contains an entry twice', () => {
    const { summary } = checkSequence('log', ['append', 1], ['read', null, [1, 1]]);
    expect(summary).toEqual(matchMessage('Duplicated element', 'c1', 1));
  });

  it.each([
    [
      'queue',
      [
        ['enqueue', 1],
        ['enqueue', 2],
        ['peek', null, 2],
      ],
      matchMessage(2, 1),
    ],
    [
      'queue',
      [
        ['enqueue', 1],
        ['peek', null, null],
      ],
      matchMessage(1),
    ],
    [
      'log',
      [
        ['append', 1],
        ['length', null, 0],
      ],
      matchMessage('length', 0, 'c0', 'append', 1),
    ],
  ] as const)('a wrong peek or length of a %s: %j', (model, steps, expected) => {
    expect(checkSequence(model, ...steps).summary).toEqual(expected);
  });
});

/**
 * Checks a history given as events: `0 write 1` is an invocation by process 0, and `0 = 1` is its
 * completion.
 */
function checkEvents(model: string, ...events: readonly string[]) {
  const builder = new HistoryBuilder();
  for (const event of events) {
    const [process, what, value] = event.split(' ') as [string, string, string?];
    const argument: unknown = value === undefined ? null : JSON.parse(value);
    if (what === '=') builder.complete(Number(process), 'ok', argument);
    else builder.invoke(Number(process), what, undefined, argument);
  }
  return check(builder.build(), { model, consistency: 'linearizable' });
}

describe('a two-operation counterexample is found among concurrent operations', () => {
  it.each([
    [
      'register',
      ['1 write 2', '1 =', '1 read', '2 read', '1 = 2', '2 = null'],
      matchMessage('Stale read', 'c2', 'null', 'c1', 'write of 2'),
    ],
    [
      'log',
      ['1 append 2', '1 =', '1 read', '2 read', '1 = [2]', '2 = []'],
      matchMessage('Lost element', 'c2', 'read', 2, 'c1', 'append'),
    ],
    [
      'set',
      ['1 add 2', '1 =', '1 read', '2 read', '1 = [2]', '2 = []'],
      matchMessage('Lost element', 'c2', 'read', 2, 'c1', 'add'),
    ],
    [
      'set',
      ['2 read', '1 add 4', '1 =', '1 add 5', '1 =', '2 = [5]'],
      matchMessage('Lost element', 'c2', 'read', 5, 4),
    ],
    [
      'register',
      ['0 write 2', '1 write 3', '0 =', '1 =', '0 read', '1 read', '0 = 3', '1 = 2'],
      matchMessage('Disagreeing reads', 'c0', 3, 'c1', 2),
    ],
    [
      'register',
      ['0 write 1', '1 write 3', '1 =', '3 read', '0 =', '0 read', '0 = 3', '3 = 1'],
      matchMessage('Disagreeing reads', 'c3', 1, 'c0', 3),
    ],
    [
      'queue',
      ['3 dequeue', '4 enqueue 2', '4 =', '0 enqueue 3', '0 =', '3 = 3', '5 dequeue'],
      matchMessage('Out of order', 'c3', 3, 2),
    ],
    [
      'stack',
      ['1 push 4', '1 =', '2 pop', '2 = null', '3 pop', '3 = 4', '5 pop'],
      matchMessage('Lost element', 'c2', 4),
    ],
    [
      'stack',
      ['1 push 1', '1 =', '1 push 2', '1 =', '2 pop', '2 = 1', '3 pop', '3 = 2'],
      matchMessage('Out of order', 'c2', 1, 2),
    ],
  ] as const)('a %s: %j', (model, events, expected) => {
    const verdict = checkEvents(model, ...events);
    expect(verdict.summary).toEqual(expected);
    expect(verdict).toMatchObject({ coreIsMinimal: true, verdict: 'violated' });
  });
});

it.each([
  [
    'the second and the third read',
    [
      '2 write 3',
      '3 write 7',
      '4 read',
      '3 =',
      '4 = 3',
      '1 read',
      '2 =',
      '4 read',
      '1 = 7',
      '4 = 3',
    ],
  ],
  [
    'the first and the second read',
    ['4 write 3', '1 read', '0 read', '1 = 3', '1 write 7', '4 =', '0 = 7', '4 read', '4 = 3'],
  ],
])('a flip-flop is detected when %s overlap', (_, events) => {
  const verdict = checkEvents('register', ...events);
  expect(verdict.summary).toEqual(matchMessage('Flip-flop', 'c4', 3, 7));
  expect(verdict.core).toHaveLength(3);
});

it('a wrong count with many concurrent updates is explained by its bounds', () => {
  const adds = Array.from({ length: 60 }, (_, i) => `${i} add 3`);
  const ends = Array.from({ length: 50 }, (_, i) => `${i} =`);
  const { summary, explanation } = checkEvents('counter', ...adds, ...ends, '99 read', '99 = 149');
  expect(summary).toEqual(matchMessage('Lost increment', 'c99', 149, 150, 180));
  expect(explanation).toEqual(matchMessage('#60', 10));
});

it('the values of transactions override a mismatched model name', () => {
  const builder = new HistoryBuilder();
  const steps = [['append', 'x', 1]];
  builder.invoke(0, 'txn', undefined, steps);
  builder.complete(0, 'ok', steps);
  const { model, evidence } = check(builder.build(), { model: 'rw-register' });
  expect(model).toBe('list-append');
  expect(evidence).toEqual([matchMessage('list-append', 'rw-register')]);
});
