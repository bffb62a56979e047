import { expect, it } from 'vitest';

import {
  findStaleReason,
  findUncheckedReason,
  findUndecidedReason,
} from '../../../src/search/corpus/exercised.ts';

const FAULT = { id: 'f1', targets: ['n1'], state: 'ended', effect: 1 };
const ENTRY = {
  property: 'p',
  violations: [],
  operations: 1,
  faults: [{ id: 'f1', targets: ['n1'], bit: true }],
};
const createResult = (fields = {}) => ({
  history: { length: 1 },
  properties: [],
  faults: [FAULT],
  ...fields,
});
const withProperty = (fields: object) => ({
  properties: [
    { name: 'other', verdict: 'holds' },
    { name: 'p', verdict: 'holds', declared: 'holds', sentence: '', ...fields },
  ],
});

it.each([
  [{}, {}, true, true],
  [{ verdict: 'violated' }, {}, true, true],
  [{ verdict: 'vacuous' }, {}, false, true],
  [{ verdict: 'inconclusive' }, {}, false, false],
  [{ verdict: 'inconclusive', cutShort: true }, {}, false, true],
  [{ name: 'renamed' }, {}, false, false],
  [{ notJudged: 'off' }, {}, false, true],
  [{ notJudged: 'a pause', excused: true }, {}, false, false],
  [{ declared: 'violated' }, {}, false, false],
  [{ declared: 'violated' }, { isDeclared: true }, true, true],
  [{ declared: 'violated' }, { violations: null }, true, true],
])(
  'the property %j of the entry %j is decided: %s, and may pass: %s',
  (found, fields, ...expected) => {
    const [entry, result] = [{ ...ENTRY, ...fields }, createResult(withProperty(found))];
    expect([
      findUndecidedReason('p', entry, result) === null,
      findUncheckedReason(entry, { kind: 'saved', result }) === null,
    ]).toEqual(expected);
  },
);

it.each([
  ['original', withProperty({ verdict: 'inconclusive' }), false],
  ['original', {}, true],
  ['saved', { experiment: {} }, true],
])('the %s run %j may pass: %s', (kind, fields, mayPass) => {
  expect(findUncheckedReason(ENTRY, { kind, result: createResult(fields) }) === null).toBe(mayPass);
});

const withFault = (fields: object) => ({ faults: [{ ...FAULT, ...fields }] });
const NO_COVERAGE = withProperty({ name: 'coverage', verdict: 'vacuous' });
const MISSED = { id: 'f1', targets: ['n1'], bit: false };

it.each([
  [{}, {}, false, false],
  [{ experiment: { isCovered: true }, faults: [] }, {}, false, false],
  [{ experiment: { isCovered: false } }, {}, true, true],
  [{ history: { length: 0 } }, {}, true, true],
  [{ history: { length: 0 } }, { operations: 0 }, false, false],
  [NO_COVERAGE, { original: {} }, true, true],
  [NO_COVERAGE, { original: {}, routes: [] }, false, false],
  [NO_COVERAGE, {}, false, false],
  [withProperty({ name: 'coverage' }), { original: {} }, false, false],
  [withFault({ id: 'f2' }), {}, true, false],
  [withFault({ targets: ['n2'] }), {}, true, false],
  [withFault({ effect: 0 }), {}, true, true],
  [withFault({ effect: 0 }), { faults: [MISSED] }, false, false],
  [withFault({ effect: 0 }), { faults: [MISSED, ...ENTRY.faults] }, true, true],
  [withFault({ effect: 0, state: 'waiting' }), { faults: [MISSED] }, true, false],
  [{ faults: [{ ...FAULT, id: 'f2', effect: 0 }, FAULT] }, {}, false, false],
])(
  'the run %j of the entry %j is stale with the saved faults: %s, with others: %s',
  (run, fields, ...expected) => {
    const isStale = (hasSavedFaults: boolean): boolean =>
      findStaleReason({ ...ENTRY, ...fields }, { result: createResult(run), hasSavedFaults }) !==
      null;
    expect([isStale(true), isStale(false)]).toEqual(expected);
  },
);
