import { describe, expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { HistoryBuilder } from '../../../src/history/history-builder.ts';

/** Operations one after the other, each by a client of its own: what, with what, and the answer. */
function explained(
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

describe('a violation is told as the plain fact that it is', () => {
  it('a log that shows entries turned round names who appended them', () => {
    const { summary, context, explanation } = explained(
      'log',
      ['append', 1],
      ['append', 2],
      ['read', null, [2, 1]],
    );
    expect(summary).toMatch(/^Order broken: c2 read 2 before 1,/);
    expect(context).toEqual([0, 1]);
    expect(explanation).toContain('#2 shows 2 of #1 before 1 of #0.');
  });

  it('a log that shows an entry twice', () => {
    const { summary } = explained('log', ['append', 1], ['read', null, [1, 1]]);
    expect(summary).toBe('Duplicated element: c1 read 1 twice, but it was put there only once.');
  });

  it.each([
    [
      'queue',
      [
        ['enqueue', 1],
        ['enqueue', 2],
        ['peek', null, 2],
      ],
      /saw 2 while 1, which was put in first/,
    ],
    [
      'queue',
      [
        ['enqueue', 1],
        ['peek', null, null],
      ],
      /told that there is nothing, while 1 was in/,
    ],
    [
      'log',
      [
        ['append', 1],
        ['length', null, 0],
      ],
      /told a length of 0 after c0's append of 1/,
    ],
  ] as const)('a %s that was looked at: %j', (model, steps, said) => {
    expect(explained(model, ...steps).summary).toMatch(said);
  });
});

/** One event a word: `0 write 1` begins, `0 = 1` answers; what follows has no answer. */
function interleaved(model: string, ...events: readonly string[]) {
  const builder = new HistoryBuilder();
  for (const event of events) {
    const [process, what, value] = event.split(' ') as [string, string, string?];
    const given: unknown = value === undefined ? null : JSON.parse(value);
    if (what === '=') builder.complete(Number(process), 'ok', given);
    else builder.invoke(Number(process), what, undefined, given);
  }
  return check(builder.build(), { model, consistency: 'linearizable' });
}

describe('two operations tell it, where others overlap them', () => {
  it.each([
    [
      'register',
      ['1 write 2', '1 =', '1 read', '2 read', '1 = 2', '2 = null'],
      /^Stale read: c2 read = null after c1's write := 2/,
    ],
    [
      'log',
      ['1 append 2', '1 =', '1 read', '2 read', '1 = [2]', '2 = []'],
      /^Lost element: c2 read without 2 after c1's append/,
    ],
    [
      'set',
      ['1 add 2', '1 =', '1 read', '2 read', '1 = [2]', '2 = []'],
      /^Lost element: c2 read without 2 after c1's add/,
    ],
    [
      'set',
      ['2 read', '1 add 4', '1 =', '1 add 5', '1 =', '2 = [5]'],
      /^Lost element: c2 read 5 without 4, which had been put there first/,
    ],
    [
      'register',
      ['0 write 2', '1 write 3', '0 =', '1 =', '0 read', '1 read', '0 = 3', '1 = 2'],
      /^Disagreeing reads: c0 read = 3 and c1 read = 2 after both had been put there/,
    ],
    [
      'register',
      ['0 write 1', '1 write 3', '1 =', '3 read', '0 =', '0 read', '0 = 3', '3 = 1'],
      /^Disagreeing reads: c3 read = 1 and c0 read = 3, but each value had been put there before/,
    ],
    [
      'queue',
      ['3 dequeue', '4 enqueue 2', '4 =', '0 enqueue 3', '0 =', '3 = 3', '5 dequeue'],
      /^Order broken: c3 took out 3 while 2, which was put in first/,
    ],
    [
      'stack',
      ['1 push 4', '1 =', '2 pop', '2 = null', '3 pop', '3 = 4', '5 pop'],
      /^Lost element: c2 was told that there is nothing, while 4 was in/,
    ],
    [
      'stack',
      ['1 push 1', '1 =', '1 push 2', '1 =', '2 pop', '2 = 1', '3 pop', '3 = 2'],
      /^Order broken: c2 took out 1 while 2, which was put in later/,
    ],
  ] as const)('a %s: %j', (model, events, said) => {
    const verdict = interleaved(model, ...events);
    expect(verdict.summary).toMatch(said);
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
])('a value that came back is told where %s overlap', (_, events) => {
  const verdict = interleaved('register', ...events);
  expect(verdict.summary).toMatch(
    /^Flip-flop: c4 read = 3 again after 7, which c\d read, had replaced it/,
  );
  expect(verdict.core).toHaveLength(3);
});

it('a count that is wrong while many changes are under way is told by its bounds', () => {
  const adds = Array.from({ length: 60 }, (_, i) => `${i} add 3`);
  const ends = Array.from({ length: 50 }, (_, i) => `${i} =`);
  const { summary, explanation } = interleaved('counter', ...adds, ...ends, '99 read', '99 = 149');
  expect(summary).toBe(
    'Lost increment: c99 read = 149, but it could only have been between 150 and 180.',
  );
  expect(explanation).toContain('While #60 read, 10 changes were under way.');
});

it('transactions are what their values say, and a name for others is corrected', () => {
  const builder = new HistoryBuilder();
  const steps = [['append', 'x', 1]];
  builder.invoke(0, 'txn', undefined, steps);
  builder.complete(0, 'ok', steps);
  const { model, evidence } = check(builder.build(), { model: 'rw-register' });
  expect(model).toBe('list-append');
  expect(evidence).toEqual(['Judged as list-append, which its values are, not rw-register.']);
});
