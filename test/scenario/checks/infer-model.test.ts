import { expect, it } from 'vitest';

import { HistoryBuilder } from '../../../src/history/index.ts';
import {
  checkWithInferredModel,
  INFERRED_MODEL,
  UNCHECKED_HISTORY,
} from '../../../src/scenario/checks/infer-model.ts';
import { CheckError } from '../../../src/checker/index.ts';

function createHistory(operations: readonly (readonly unknown[])[]) {
  const builder = new HistoryBuilder();
  for (const [f, value, type = 'ok'] of operations) {
    builder.invoke(0, f, 'x', f === 'write' ? value : null);
    builder.complete(0, type, value);
  }
  return builder.build();
}

const WRITE = ['write', 1];
const READ = ['read', 1];
const SKIPPED = { verdict: 'holds', notJudged: 'no read' };

it.each([
  [[WRITE, READ], SKIPPED, 'checked'],
  [[WRITE, ['read', null, 'info']], SKIPPED, 'checked'],
  [[WRITE], { verdict: 'violated' }, 'checked'],
  [[WRITE], { verdict: 'vacuous', failure: {} }, 'checked'],
  [[WRITE], { verdict: 'vacuous' }, 'skipped'],
  [[WRITE], SKIPPED, 'skipped'],
  [[WRITE, READ], new CheckError('no register'), 'vacuous'],
  [[['frobnicate', 1]], SKIPPED, 'vacuous'],
  [[['frobnicate', null]], SKIPPED, 'skipped'],
  [[['frobnicate', 1, 'fail']], SKIPPED, 'skipped'],
])('%j with the result %j is %s', (operations, result, outcome) => {
  const history = createHistory(operations);
  const notes: string[] = [];
  const check = () => {
    if (result instanceof Error) throw result;
    return new Map([['level', result]]);
  };
  const found = checkWithInferredModel(history, ['level'], check, {
    note: ({ kind }) => notes.push(kind),
  }).get('level')!;
  const { notJudged, verdict } = found;
  expect(found === result ? 'checked' : notJudged === undefined ? verdict : 'skipped').toBe(
    outcome,
  );
  expect(notes).toEqual(
    { checked: [INFERRED_MODEL], skipped: [UNCHECKED_HISTORY], vacuous: [] }[outcome],
  );
});

it('an error of the checker itself is not a mismatch of the model', () => {
  const check = () => {
    throw new RangeError('a bug');
  };
  expect(() => checkWithInferredModel(createHistory([WRITE, READ]), [], check, {})).toThrow(
    RangeError,
  );
});
