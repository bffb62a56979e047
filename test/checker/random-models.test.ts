import { describe, expect, it } from 'vitest';

import { check } from '../../src/checker/check.ts';
import { checkAll } from '../../src/checker/consistency/lattice/check-all.ts';
import { IncrementalChecker } from '../../src/checker/linearizability/stream/incremental-checker.ts';
import type { Call, Model } from '../../src/checker/models/model.ts';
import { DEFAULT_DIALECT, type History, type Operation } from '../../src/history/history.ts';
import { bruteForce, inClientOrder, type Precedes } from './oracle/brute-force.ts';
import { drawFrom, randomHistory, type Draw } from './oracle/random-histories.ts';
import { expectOfSample, listSeeds } from '../support/seeds.ts';

const STATES = 3;
const FIELDS = ['key', 'process', 'input', 'outcome'] as const;
const PARTITIONS: Readonly<Record<string, (call: Call) => unknown>> = {
  none: () => 0,
  key: ({ key }) => key,
  input: ({ input }) => input,
};

/**
 * Draws a state machine whose transitions are a random function of the state and of some fields of
 * the call. `put` is a blind write, `sum` commutes, `get` is read-only, and `mix` is arbitrary.
 */
function drawModel(draw: Draw, partition: string, fields: readonly (keyof Call)[]): Model<number> {
  const salt = draw(1_000_000);
  const lookUp = (call: Call, ...context: unknown[]): number => {
    const text = JSON.stringify([context, fields.map((field) => call[field])]);
    let hash = salt;
    for (const letter of text) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193);
    return hash >>> 8;
  };
  const hints: Partial<Model<number>> = {
    isPure: ({ f }) => f === 'get',
    isBlind: ({ f }) => f === 'put',
    isTotal: ({ f }) => f === 'put' || f === 'sum',
    commutes: ({ f }) => f === 'sum',
  };
  return {
    name: 'random',
    functions: ['get', 'put', 'sum', 'mix'],
    ...(partition !== 'key' && { partition: partition === 'none' ? null : PARTITIONS[partition]! }),
    ...(draw(2) === 0 && hints),
    init: () => 0,
    step(state, call) {
      const { f, output } = call;
      if (f === 'put') return lookUp(call, f) % STATES;
      if (f === 'sum') return (state + lookUp(call, f)) % STATES;
      if (output !== undefined && output !== lookUp(call, f, state) % 2) return undefined;
      return f === 'get' ? state : lookUp(call, 'next', state) % STATES;
    },
  };
}

function drawHistory(draw: Draw): History {
  const request = () => ({
    f: ['get', 'get', 'put', 'sum', 'sum', 'mix'][draw(6)]!,
    key: ['x', 'y'][draw(2)],
    input: draw(2),
    result: () => draw(2),
    mayFail: draw(4) === 0,
  });
  return randomHistory(draw, 4 + draw(4), 1 + draw(3), request, DEFAULT_DIALECT, 3 + draw(4));
}

/** Tries every order of the whole history, with one state for each object. */
function hasOrder(
  history: History,
  model: Model<number>,
  partition: string,
  precedes?: Precedes,
): boolean {
  const operations = history.operations();
  const step = (states: unknown, { index }: Operation): unknown => {
    const { f, process, key, input, output, status } = operations[index]!;
    const call: Call = {
      f,
      process,
      key,
      input,
      output,
      outcome: status === 'ok' ? 'ok' : 'unknown',
    };
    const object = String(PARTITIONS[partition]!(call));
    const after = model.step((states as Record<string, number>)[object] ?? 0, call);
    return after === undefined ? undefined : { ...(states as object), [object]: after };
  };
  const role = ({ status }: Operation) =>
    status === 'fail' ? 'nothing' : status === 'ok' ? 'must' : 'may';
  const oneObject = { operations: () => operations.map((op) => ({ ...op, key: undefined })) };
  return bruteForce(oneObject, {}, step, role, precedes);
}

function follow(history: History, model: Model): IncrementalChecker {
  const checker = new IncrementalChecker(model);
  const events = history.operations().flatMap((op) => [
    { at: op.invoke, run: () => checker.invoke(op.process, op.f, op.key, op.input) },
    { at: op.complete, run: () => checker.complete(op.process, op.status, op.output) },
  ]);
  for (const { run } of events.filter(({ at }) => at !== Infinity).sort((a, b) => a.at - b.at))
    run();
  return checker;
}

describe('random user-defined models', () => {
  const seeds = listSeeds(70);

  it.each(Object.keys(PARTITIONS))(
    'get the verdicts of brute force, partitioned by %s',
    (partition) => {
      let violations = 0;
      for (const seed of seeds) {
        const draw = drawFrom(seed);
        const fields = FIELDS.filter(() => draw(2) === 0);
        const model = drawModel(draw, partition, fields);
        const history = drawHistory(draw);
        const isLinearizable = hasOrder(history, model, partition);
        const { verdicts } = checkAll(history, {
          model,
          only: ['sequential'],
          independently: true,
        });
        expect({
          seed,
          linearizable: check(history, { model }).verdict,
          sequential: verdicts[0]!.verdict,
        }).toEqual({
          seed,
          linearizable: isLinearizable ? 'holds' : 'violated',
          sequential: hasOrder(history, model, partition, inClientOrder) ? 'holds' : 'violated',
        });
        // While an operation is open, its outcome is unknown, so its effect must not depend on that.
        if (!fields.includes('outcome'))
          expect(follow(history, model).violation === undefined, `seed ${seed}`).toBe(
            isLinearizable,
          );
        if (!isLinearizable) violations++;
      }
      expectOfSample(violations).toBeGreaterThan(seeds.length / 5);
      expectOfSample(violations).toBeLessThan((4 * seeds.length) / 5);
    },
    600_000,
  );
});
