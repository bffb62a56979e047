import { describe, expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import type { Model } from '../../src/checker/models/model.ts';
import { matchMessage } from '../message.ts';
import { verifiedRegister, verifyVerdict } from './oracle/verify-verdict.ts';
import { HistoryBuilder } from '../../src/history/history-builder.ts';
import { parseHistory } from '../../src/history/formats/read-history.ts';
import { op, recorded } from './golden/op.ts';

describe('algorithm selection', () => {
  it('checks and explains a store with only adds and reads as counters', () => {
    const add = (from: number) => op(1, 'add', from, from + 1, { key: 'x', input: 1 });
    const read = (output: number) => op(2, 'read', 90, 91, { key: 'x', output });
    const adds = Array.from({ length: 40 }, (_, index) => add(2 * index));
    expect(check(recorded([...adds, read(40)]), { model: 'kv' }).verdict).toBe('holds');
    expect(check(recorded([...adds, read(21)]), { model: 'kv' })).toMatchObject({
      core: [40],
      summary: expect.stringMatching(/^Lost increment/) as string,
    });
  });

  it('uses the zone check when the same value is written to different keys', () => {
    const put = (key: string, from: number) => op(1, 'put', from, from + 1, { key, input: 1 });
    const get = (key: string, from: number, output: unknown) =>
      op(1, 'get', from, from + 1, { key, output });
    const good = recorded([put('x', 0), put('y', 2), get('x', 4, 1), get('y', 6, 1)]);
    expect(check(good, { model: 'kv' })).toMatchObject({ verdict: 'holds' });
    const bad = recorded([put('x', 0), put('y', 2), get('x', 4, 1), get('y', 6, null)]);
    expect(check(bad, { model: 'kv' })).toMatchObject({ verdict: 'violated', object: 'y' });
    expect(check(bad, { model: 'kv' }).procedure).toMatch(/zone check .* for 2 objects$/);
  });
});

describe('an independent verifier checks certificates', () => {
  it('rejects a wrong certificate', () => {
    const history = recorded([
      op(1, 'write', 0, 1, { input: 1 }),
      op(2, 'read', 2, 3, { output: 1 }),
    ]);
    const verdict = check(history, { model: 'register', witness: true });
    const verify = (certificate: typeof verdict.certificate) =>
      verifyVerdict(history, { ...verdict, certificate }, verifiedRegister(history.dialect)).reason;
    expect(verify({ kind: 'order', orders: [[1, 0]] })).toEqual(matchMessage('#1', 'null'));
    expect(verify({ kind: 'order', orders: [[0]] })).toEqual(matchMessage('#1'));
    expect(verify({ kind: 'order', orders: [[0, 1, 1]] })).toEqual(matchMessage('#1'));
    expect(verify({ kind: 'core', core: [0, 1], anyStart: false })).toEqual(matchMessage('order'));
    expect(verify(undefined)).toMatch(/no certificate/);
  });
});

describe('history conventions', () => {
  const failedCas = parseHistory(
    '[{:process 0 :type :invoke :f :cas :value [0 1]} {:process 0 :type :fail :f :cas :value [0 1]}' +
      '{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value nil}]',
  ).history;
  it('casFail selects whether a failed cas had no effect or found another value', () => {
    expect(check(failedCas, { model: 'cas-register', initial: 0 }).verdict).toBe('holds');
    const options = { model: 'cas-register', initial: 0, casFail: 'compare-failed' } as const;
    expect(check(failedCas, options).verdict).toBe('violated');
  });

  it('nilRead selects whether a read of nil is unknown or observed nil', () => {
    expect(check(failedCas, { model: 'cas-register', initial: 0 }).verdict).toBe('holds');
    const options = { model: 'cas-register', initial: 0, nilRead: 'value' } as const;
    expect(check(failedCas, options).verdict).toBe('violated');
  });
});

/** A minimal user-defined model: a bank account that cannot be overdrawn. */
const account: Model<number> = {
  name: 'account',
  functions: ['deposit', 'withdraw'],
  init: () => 0,
  step(balance, call) {
    if (call.f === 'deposit') return balance + (call.input as number);
    const enough = balance >= (call.input as number);
    if (call.output !== undefined && call.output !== enough) return undefined;
    return enough ? balance - (call.input as number) : balance;
  },
};

describe('a user-defined specification', () => {
  it('is checked like a built-in model', () => {
    const withdraw = (process: number, output: boolean) =>
      op(process, 'withdraw', 2, 3 + process, { input: 60, output });
    const deposit = op(1, 'deposit', 0, 1, { input: 100 });
    expect(
      check(recorded([deposit, withdraw(1, true), withdraw(2, false)]), { model: account }),
    ).toMatchObject({ verdict: 'holds', model: 'account' });
    const bad = check(recorded([deposit, withdraw(1, true), withdraw(2, true)]), {
      model: account,
    });
    expect([bad.verdict, bad.core]).toEqual(['violated', [1, 2]]);
  });
});

describe('a history that does not fit the model is an error', () => {
  it.each([
    ['an unknown model', [op(1, 'read', 0, 1)], 'teapot', matchMessage('"teapot"', 'register')],
    ['an unknown operation', [op(1, 'pop', 0, 1)], 'register', matchMessage('"register"', '"pop"')],
    [
      'a cas without a pair',
      [op(1, 'cas', 0, 1, { input: 3 })],
      'cas-register',
      matchMessage(3, 'cas'),
    ],
    ['an append of a number', [op(1, 'append', 0, 1, { input: 3 })], 'kv', matchMessage('append')],
    ['a dequeue without a result', [op(1, 'dequeue', 0, 1)], 'queue', matchMessage('dequeue')],
    ['a set read of a number', [op(1, 'read', 0, 1, { output: 3 })], 'set', matchMessage()],
    [
      'a counter read of a string',
      [op(1, 'read', 0, 1, { output: 'x' })],
      'counter',
      matchMessage(),
    ],
    ['an empty history', [], 'register', matchMessage()],
  ] as const)('%s', (_, ops, model, message) => {
    const history = ops.length === 0 ? new HistoryBuilder().build() : recorded(ops);
    expect(() => check(history, { model })).toThrow(message);
  });
});
