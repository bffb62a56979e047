import { describe, expect, it } from 'vitest';

import account from '../../examples/account.ts';
import { check } from '../../src/checker/check.ts';
import { checkAll } from '../../src/checker/consistency/lattice/check-all.ts';
import { toHistory } from '../../src/api/matchers/history-input.ts';
import { historyMatchers } from '../../src/api/matchers/history-matchers.ts';
import type { Model } from '../../src/checker/models/model.ts';
import type { History } from '../../src/history/history.ts';
import { matchMessage } from '../message.ts';

type Done = readonly [process: number, f: string, input: unknown, output: unknown];

/** Builds a history of operations that run one after another. */
function oneByOne(...operations: readonly Done[]): History {
  return toHistory(
    operations.flatMap(([process, f, input, output]) => [
      { process, type: 'invoke', f, value: input },
      { process, type: 'ok', f, value: output },
    ]),
  );
}

const allows = (output: unknown, result: unknown): boolean =>
  output === undefined || JSON.stringify(output) === JSON.stringify(result);

const seats: Model<readonly string[]> = {
  name: 'seats',
  functions: ['add', 'read'],
  init: () => [],
  step(taken, { f, input, output }) {
    if (f === 'read') return allows(output, taken) ? taken : undefined;
    const isFree = !taken.includes(String(input));
    if (!allows(output, isFree)) return undefined;
    return isFree ? [...taken, String(input)] : taken;
  },
  describeCall: ({ f, input, output }) =>
    f === 'read'
      ? `saw ${String((output as readonly string[]).length)} seats taken`
      : `${output === true ? 'got' : 'did not get'} seat ${String(input)}`,
  describeState: (taken) => `${taken.join(' and ') || 'no seat'} taken`,
};

const limiter: Model<number> = {
  name: 'limiter',
  functions: ['acquire', 'refill'],
  init: () => 2,
  step(left, { f, output }) {
    if (f === 'refill') return 2;
    if (!allows(output, left > 0)) return undefined;
    return Math.max(0, left - 1);
  },
};

const paper: Model<{ readonly version: number; readonly text: string }> = {
  name: 'document',
  functions: ['write', 'read'],
  init: () => ({ version: 0, text: '' }),
  step(state, { f, input, output }) {
    if (f === 'read') return allows(output, [state.version, state.text]) ? state : undefined;
    const version = state.version + 1;
    return allows(output, version) ? { version, text: String(input) } : undefined;
  },
};

describe('a violation of a user-defined data type', () => {
  it('names the impossible result and the state in which it was returned', () => {
    const verdict = check(
      oneByOne([1, 'deposit', 100, 100], [2, 'withdraw', 70, true], [3, 'withdraw', 50, true]),
      { model: account },
    );
    expect([verdict.verdict, verdict.model, verdict.core]).toEqual(['violated', 'account', [1, 2]]);
    expect(verdict.summary).toEqual(
      matchMessage('Impossible withdraw', 'c3', 'withdraw 50 -> true', 'a balance of 30'),
    );
    // The explanation also lists the deposit that produced the balance.
    expect(verdict.explanation).toContain('c1  deposit 100');
    expect(verdict.explanation).toEqual(matchMessage('#2', 'a balance of 30'));
  });

  it('uses the descriptions of the specification, even if its operation names match a set', () => {
    const { summary, explanation, anomaly } = check(
      oneByOne([1, 'add', '12A', true], [2, 'add', '12A', true]),
      { model: seats },
    );
    expect(summary).toEqual(matchMessage('Impossible add', 'c2', 'got seat 12A', '12A taken'));
    expect(anomaly?.kind).toBe('impossible add');
    expect(explanation).toEqual(matchMessage());
  });

  it('lists every possible state when operations are concurrent', () => {
    const history = toHistory([
      { process: 1, type: 'invoke', f: 'deposit', value: 10 },
      { process: 2, type: 'invoke', f: 'balance' },
      { process: 2, type: 'ok', f: 'balance', value: 5 },
      { process: 1, type: 'ok', f: 'deposit' },
    ]);
    expect(check(history, { model: account }).summary).toEqual(
      matchMessage('Impossible balance', 'c2', '-> 5', 'a balance of 0', 'a balance of 10'),
    );
  });

  it.each([
    [
      'an acquire beyond the limit',
      limiter,
      [
        [1, 'acquire', null, true],
        [2, 'acquire', null, true],
        [3, 'acquire', null, true],
      ],
      matchMessage('Impossible acquire', 'c3', 'acquire -> true', 0),
    ],
    [
      'an old version',
      paper,
      [
        [1, 'write', 'a', 1],
        [1, 'write', 'b', 2],
        [2, 'read', null, [1, 'a']],
      ],
      matchMessage('Impossible read', 'c2', 'read -> [1,"a"]', '{"text":"b","version":2}'),
    ],
    [
      'a duplicate version',
      paper,
      [
        [1, 'write', 'a', 1],
        [2, 'write', 'b', 1],
      ],
      matchMessage('Impossible write', 'c2', '"b" -> 1', '{"text":"a","version":1}'),
    ],
  ] as const)(
    'shows the recorded values if the specification has no descriptions: %s',
    (_, model, operations, expected) => {
      expect(
        check(oneByOne(...(operations as readonly Done[])), { model: model as Model }).summary,
      ).toEqual(expected);
    },
  );

  it('reports only the impossible result of a long history', () => {
    const deposits = Array.from({ length: 300 }, (_, i): Done => [i % 3, 'deposit', 1, null]);
    const { core, summary, explanation } = check(oneByOne(...deposits, [4, 'balance', null, 7]), {
      model: account,
    });
    expect([core, summary]).toEqual([[300], matchMessage('a balance of 300')]);
    expect(explanation.split('\n').length).toBeLessThan(12);
  });

  it('uses the same descriptions in the matchers, and is found under sequential consistency', () => {
    const history = oneByOne([1, 'add', '1A', true], [1, 'read', null, []]);
    const { pass, message } = historyMatchers.toBeLinearizable(history, { model: seats });
    expect([pass, message()]).toEqual([false, matchMessage('c1', '0 seats taken', '1A taken')]);
    const [sequential] = checkAll(history, { model: seats, only: ['sequential'] }).verdicts;
    expect(sequential?.verdict).toBe('violated');
    expect(sequential?.anomaly?.kind).toBe('no valid order');
    expect(sequential?.explanation).toEqual(matchMessage());
  });
});

describe('an invalid specification is reported with the reason', () => {
  const history = oneByOne([1, 'deposit', 100, 100], [2, 'deposit', 70, 70]);
  const whole: Model = {
    name: 'mine',
    functions: ['deposit'],
    init: () => 0,
    step: (state) => state,
  };
  let calls = 0;
  const bad: readonly (readonly [string, object, string])[] = [
    ['a missing function', { step: undefined }, matchMessage('step')],
    ['no list of operations', { functions: undefined }, matchMessage('functions')],
    [
      'a step that throws',
      { step: (state: { of: { alice: number } }) => state.of.alice },
      matchMessage('step', 'deposit 100', 0, 'TypeError'),
    ],
    ['a nondeterministic step', { step: () => (calls += 1) }, matchMessage('step')],
    [
      'a mutated state',
      {
        init: () => ({ left: 0 }),
        step: (state: { left: number }) => {
          state.left += 1;
          return state;
        },
      },
      matchMessage('step', 'deposit 100'),
    ],
    [
      'a mutated call',
      {
        step: (state: number, call: { input: number }) => {
          call.input += 1;
          return state;
        },
      },
      matchMessage('step', 'deposit'),
    ],
    ['a Map as the state', { init: () => new Map() }, matchMessage('Map')],
    ['a function as a state', { step: () => ({ next: () => 1 }) }, matchMessage('next')],
    [
      'a promise',
      { step: (state: unknown) => Promise.resolve(state) },
      matchMessage('step', 'async'),
    ],
    ['no initial state', { init: () => undefined }, matchMessage('init')],
    [
      'false instead of undefined',
      { step: () => false },
      matchMessage('step', 'false', 'deposit 100'),
    ],
  ];

  it.each(bad)('%s', (_, part, message) => {
    expect(() => check(history, { model: { ...whole, ...part } as Model })).toThrow(message);
  });

  it('accepts any kind of state if the specification defines identity()', () => {
    const model: Model<ReadonlyMap<string, number>> = {
      name: 'mine',
      functions: ['deposit'],
      init: () => new Map(),
      step: (state, { input }) => new Map([...state, [String(input), 1]]),
      identity: (state) => [...state.keys()].join(),
    };
    expect(check(history, { model }).verdict).toBe('holds');
  });
});
