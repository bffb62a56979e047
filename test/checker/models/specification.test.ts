import { describe, expect, it } from 'vitest';

import { CheckError } from '../../../src/checker/check-error.ts';
import { queue } from '../../../src/checker/models/containers.ts';
import type { Call, Model } from '../../../src/checker/models/model.ts';
import {
  findShapeProblem,
  isOwnModel,
  Specification,
  trustModel,
} from '../../../src/checker/models/specification.ts';
import { DEFAULT_DIALECT } from '../../../src/history/history.ts';

const BASE: Model = { name: 'mine', functions: ['go'], init: () => 0, step: (state) => state };
const CALL: Call = { f: 'go', process: 1, key: undefined, input: 2, output: 3, outcome: 'ok' };

const wrap = (more: Partial<Model> = {}) => Specification.of({ ...BASE, ...more }) as Specification;
const throwError = (): never => {
  throw new Error('broken');
};

describe('a user-defined specification', () => {
  it.each([
    ['isPure', false],
    ['isTotal', false],
    ['isBlind', false],
    ['commutes', false],
    ['refuses', false],
    ['observes', true],
  ] as const)('may define %s(), which defaults to %s', (name, fallback) => {
    const ask = (more: Partial<Model>) => wrap(more)[name](CALL, null, DEFAULT_DIALECT);
    expect(ask({})).toBe(fallback);
    expect(ask({ [name]: () => !fallback })).toBe(!fallback);
    expect(() => ask({ [name]: throwError })).toThrow(CheckError);
  });

  it.each([{ name: '' }, { name: 1 }, { functions: ['go', 1] }, { init: 0 }, { step: null }])(
    'is invalid with %j',
    (change) => {
      expect(findShapeProblem(BASE)).toBeUndefined();
      expect(() => wrap(change as Partial<Model>)).toThrow(CheckError);
    },
  );

  it('has a state that JSON can compare', () => {
    const circular: unknown[] = [];
    circular.push(circular);
    for (const state of [circular, [Symbol('a')], { a: new Set([1]) }])
      expect(() => wrap().identity(state)).toThrow(CheckError);
    expect(wrap().identity([[], {}, Object.create(null), null])).toBe('[[],{},{},null]');
  });

  it('may step to false only from a boolean or null', () => {
    const model = wrap({ step: () => false });
    expect([true, null].map((state) => model.step(state, CALL))).toEqual([false, false]);
    expect(() => model.step(0, CALL)).toThrow(CheckError);
  });

  it.each<[string, Model['step'], boolean]>([
    ['returns the state', (state) => state, true],
    ['changes the state', () => 1, false],
    ['rejects the call', () => undefined, false],
    ['throws', throwError, false],
    ['returns a Map', () => new Map(), false],
  ])('knows whether a step that %s keeps the initial state', (_, step, expected) => {
    expect(wrap({ step }).keepsInitialState(CALL, null)).toBe(expected);
  });

  it.each<[string, Model['init'], boolean]>([
    ['starts from another value', () => 0, true],
    ['starts from that value', () => 5, false],
    ['has a parameter', (initial) => (initial === 'other' ? 1 : 0), false],
    ['uses a default parameter', (initial = 0) => [initial], false],
  ])('knows whether an init() that %s ignores the initial value 5', (_, init, expected) => {
    expect(wrap({ init }).ignoresInitial(5)).toBe(expected);
  });

  it.each<[string, Partial<Model>, boolean[]]>([
    ['never reads the process', {}, [false]],
    ['reads the process', { step: (_, call) => call.process }, [false, true]],
    ['declares that it reads the process', { byProcess: true }, [true]],
  ])('that %s is checked by process only if necessary', (_, more, expected) => {
    const runs: boolean[] = [];
    wrap(more).checkWithSymmetry((model) => {
      runs.push(model.byProcess);
      return model.step(0, CALL);
    });
    expect(runs).toEqual(expected);
  });

  it('may replace itself for a history, and the replacement is validated too', () => {
    expect(wrap().telling([])).toBeUndefined();
    expect(wrap({ telling: () => queue }).telling([])).toBe(queue);
    const replacement = wrap({ telling: () => ({ ...BASE, step: throwError }) }).telling([])!;
    expect(() => replacement.step(0, CALL)).toThrow(CheckError);
  });
});

it('tells a user-defined model from a built-in one and a trusted one', () => {
  const models = [wrap(), Specification.of(queue), trustModel(BASE)];
  expect(models.map(isOwnModel)).toEqual([true, false, false]);
  expect(trustModel({ ...BASE, step: () => false }).step(0, CALL)).toBe(false);
});
