import { describe, expect, it } from 'vitest';

import { check } from '../../../src/checker/check.ts';
import { findContradictingPair } from '../../../src/checker/explain/contradicting-pair.ts';
import { isNamed } from '../../../src/checker/explain/core-anomaly.ts';
import { explainViolation } from '../../../src/checker/explain/explain-violation.ts';
import { listMarked, parseIntervals } from '../intervals.ts';

const UNNAMED = 'no valid order';

/** The marked operations are the counterexample. */
// Not product wording: the stored kinds of anomalies.
const KINDS: Readonly<Record<string, readonly (readonly [script: string, kind: string])[]>> = {
  'cas-register': [
    ['*read =1', 'read of a value that was never written'],
    ['write 1 !; *read =1', 'read of a failed write'],
    ['write 1; write 1 !; write 2; *read =1', 'stale value'],
    ['cas [5,1] !; *read =1', 'read of a failed write'],
    ['write 1 !; *cas [1,2]', 'read of a failed write'],
    ['*cas [1,2]', 'cas from a value that was never there'],
    ['*write 1; *read =null', 'stale read'],
    ['*cas [null,1]; *read =null', 'stale read'],
    ['*read =1; *write 1', 'read from the future'],
    ['write 1; write 2; *read =1; *write 3', UNNAMED],
    ['*read =1 @0-5; *write 2 @1-2', UNNAMED],
    ['write 1; write 2 @10-; *read =2; *read =1', 'non-monotonic read'],
    ['write 1 @0-; *read =1; *read =null', 'non-monotonic read'],
    ['write 1 @0-3; write 2 @1-4; *read =2; *read =1', 'disagreeing reads'],
    ['write 1; *read =1; *read =7', 'disagreeing reads'],
    ['write 1; *read =null; *read =1', 'disagreeing reads'],
    ['write 1 @0-3; write 2 @1-4; *read =2 @5-7; *read =1 @6-8', 'disagreeing reads'],
    ['write 1 @0-6; write 2 @1-4; *read =1 @5-9; *read =2 @7-8', 'disagreeing reads'],
    ['write 1 @0-; write 2 @1-2; *read =1 @5-9; *read =7 @7-8', UNNAMED],
    ['write 1; write 2; *read =1 @20-22; *read =1 @21-23', UNNAMED],
    ['write 1 @0-; *read =1; *write 2; *read =1', 'stale read'],
    ['write 1 @0-; *read =1; *write 2; *read =7', UNNAMED],
    ['write 1 @0-; *read =7 @10-25; *write 2; *read =7', UNNAMED],
    ['write 1 @0-; *read =7; *write 2 @20-35; *read =7', UNNAMED],
    ['write 1 @0-; write 2 @1-; *read =1; *read =2; *read =1', 'flip-flop'],
    ['write 1; write 2; *read =1 @20-35; *read =2; *read =1', 'flip-flop'],
    ['write 1; write 1; write 2; *read =1 @30-45; *read =2; *read =1', UNNAMED],
    ['write 1; write 2; *read =1 @20-45; *read =2; *read =1', UNNAMED],
    ['write 1; *cas [1,2] @10-12; *cas [1,3] @11-13', 'lost update'],
    ['write 1; *cas [1,2]; *cas [7,3]', 'stale compare'],
    ['write 1; *write 2; *cas [1,3]', 'stale compare'],
    ['*write 1; *cas [1,2] !', 'wrong refusal'],
    ['*write 1 @0-15; *cas [7,2]', UNNAMED],
  ],
  kv: [
    ['append "a"; append "b"; *get ="ba"', 'impossible text'],
    ['append "a" !; *get ="a"', 'read of a failed append'],
  ],
  queue: [
    ['*dequeue =1', 'element out of nowhere'],
    ['*dequeue =1; enqueue 1', 'element out of nowhere'],
    ['enqueue 1 !; *dequeue =1', 'read of a failed enqueue'],
    ['enqueue 1 !; *peek =1', 'read of a failed enqueue'],
    ['*peek =1', 'impossible answer'],
    ['enqueue 1; enqueue 2; enqueue 2 !; *dequeue =2', 'wrong element'],
    ['enqueue 1; *dequeue =1; *dequeue =1', 'duplicate delivery'],
    [
      'enqueue 1; enqueue 1; *dequeue =1; *dequeue =1; *dequeue =1; enqueue 1',
      'duplicate delivery',
    ],
    ['enqueue 1; enqueue 2; *dequeue =2; *dequeue =1', 'order broken'],
    ['*enqueue 1; *dequeue =null', 'lost element'],
    ['*enqueue 1; enqueue 2; *dequeue =2', 'order broken'],
    ['*dequeue =2 @0-30; *enqueue 1; enqueue 2', 'order broken'],
    ['*enqueue 1; *peek =null', 'lost element'],
    ['*enqueue 1; enqueue 2; *peek =2', 'order broken'],
    ['*enqueue 1 @0-15; *peek =2', UNNAMED],
    ['enqueue 1; *dequeue =1; *peek =1', UNNAMED],
  ],
  stack: [
    ['push 1; push 2; *pop =1; *pop =2', 'order broken'],
    ['push 1; *push 2; *pop =1', 'order broken'],
  ],
  set: [
    ['*add 1; *contains 1 =false', 'lost element'],
    ['add 1; *remove 1; *contains 1 =true', 'resurrected element'],
    ['add 1; *delete 1; *contains 1 =true', 'resurrected element'],
    ['*contains 1 =true; *contains 1 =false', UNNAMED],
    ['*contains 1 =true; *add 1', UNNAMED],
    ['*read =[1]', 'element out of nowhere'],
    ['add 1 !; *read =[1]', 'read of a failed add'],
    ['*add 1; *read =[]', 'lost element'],
    ['*add 1; *read =[1,2]', UNNAMED],
    ['add 1; *remove 1; *read =[1]', 'resurrected element'],
    ['add 1; *remove 2; *read =[]', UNNAMED],
    ['*add 1; *add 2; *read =[]', UNNAMED],
    ['*read =[2] @0-30; *add 1; add 2', 'lost element'],
    ['*read =[2,3] @0-30; *add 1 @10-25; add 2', UNNAMED],
  ],
  log: [
    ['append 1; *read =[1,1]', 'duplicated element'],
    ['append 1; append 2; *read =[2,1]', 'order broken'],
    ['append 1; *read =[]', 'impossible answer'],
    ['*append 1; *read =[]', 'lost element'],
    ['*append 1; *length =0', 'lost element'],
    ['append 1 @0-; append 2 @1-; *read =[1]; *read =[2]', 'disagreeing reads'],
    ['append 1 @0-; append 2 @1-; *read =[1,2]; *read =[1]', 'lost element'],
    ['append 1; *read =[1,2] @10-25; *read =[1]', UNNAMED],
    ['*read =[1]; *read =[1]', UNNAMED],
  ],
  counter: [
    ['*add 2; *read =1', 'lost increment'],
    ['*increment; *increment; *read =1', 'lost increment'],
    ['add 1; *add 2; *read =2', UNNAMED],
    ['*add 2; *decrement; *read =0', UNNAMED],
    ['*add 2; *add 0; *read =0', UNNAMED],
  ],
  lock: [
    ['*c1 acquire; *c2 acquire', 'lock held twice'],
    ['*c1 acquire =1; *c2 acquire =2', 'lock held twice'],
    ['*c1 acquire =2 @0-15; *c2 acquire =1', 'lock held twice'],
    ['*c1 acquire; *c1 acquire', 'lock taken twice'],
    ['*c1 acquire =2; c1 release; *c2 acquire =1', 'fencing token went back'],
    ['*c1 acquire =2; c1 release; *c2 acquire =2', 'fencing token went back'],
    ['*c1 acquire =2 @0-15; *c2 acquire =2', 'fencing token given twice'],
    ['*c1 release', 'release of a lock that was not held'],
    ['*c1 acquire; *c2 release', UNNAMED],
    ['*c1 acquire; *c2 release; *c3 acquire', UNNAMED],
  ],
};

describe.each(Object.entries(KINDS))('a counterexample of a %s', (model, cases) => {
  it.each(cases)('%s is classified as "%s"', (script, kind) => {
    const history = parseIntervals(script);
    expect(check(history, { model, consistency: 'linearizable' }).verdict).toBe('violated');
    const { anomaly } = explainViolation(history, listMarked(script), model, true);
    expect(anomaly.kind).toBe(kind);
    expect(isNamed(anomaly)).toBe(kind !== UNNAMED && kind !== 'impossible answer');
  });
});

it.each([
  ['queue', 'enqueue 1; enqueue 2; *dequeue =2 @20-35; *dequeue =3'],
  ['queue', 'enqueue 1; *dequeue =1; *dequeue =2; *dequeue =3'],
  ['queue', 'enqueue 2; enqueue 1; enqueue 1; enqueue 1; *dequeue =1; *dequeue =1; *dequeue =1'],
  ['queue', '*dequeue =2 @0-30; *enqueue 1 @10-25; enqueue 2'],
  ['stack', '*pop =2 @0-30; *push 1; push 2'],
  ['stack', 'push 1 @0-15; push 2; *pop =1; *pop =2'],
  ['stack', 'push 1; push 2 @10-25; *pop =1; *pop =2'],
  ['stack', 'push 1; push 2; push 2; *pop =1; *pop =2'],
])('a %s with %s shows no specific pattern', (model, script) => {
  const { anomaly } = explainViolation(parseIntervals(script), listMarked(script), model, true);
  expect([anomaly.kind, isNamed(anomaly)]).toEqual(['order broken', false]);
});

it('three reads of different values are not a flip-flop', () => {
  // Each cas needs the value 0, which was written only twice.
  const history = parseIntervals(
    'write 0; write 0 @2-; cas [0,1] @3-; cas [0,2] @4-; cas [0,3] @5-; read =1; read =2; read =3',
  );
  expect(check(history, { model: 'cas-register' })).toMatchObject({
    core: [5, 6, 7],
    anomaly: { kind: UNNAMED },
  });
});

it('a mutex reports two simultaneous holders instead of the releases that are missing', () => {
  const history = parseIntervals(
    'c1 acquire; c2 release @5-; c3 acquire; c4 acquire; c1 release @50-51',
  );
  expect(check(history, { model: 'mutex' })).toMatchObject({
    verdict: 'violated',
    model: 'mutex',
    anomaly: { kind: 'lock held twice' },
    core: { length: 2 },
  });
});

// The marked operations are the expected pair. The last operation is the suspect.
it.each([
  ['register', 'write 1; *write 2; *read =1'],
  ['register', 'write 1; write 2; *write 3; *read =1'],
  ['register', 'write 1 @0-5; write 2 @1-25; *write 3 @10-11; *read =1'],
  ['register', 'write 1; write 2; write 1 @20-; read =1'],
  ['register', 'write 1; write 2 @10-25; read =1'],
  ['register', 'write 1; write 2 !; read =1'],
  ['register', 'write 1; read =7'],
  ['register', 'write 1; write 2; read =1; read =2'],
  ['cas-register', 'write 1; *cas [1,2]; *cas [1,3]'],
  ['cas-register', 'write 1; cas [7,2]; read =1'],
  ['cas-register', 'write 1; write 2; cas [2,1]; read =1'],
  ['cas-register', 'write 1; write 2; cas [1,3] =false'],
  ['kv', 'put 1; *delete; *get =1'],
  ['kv', 'put 1; delete 1; get =null'],
  ['kv', 'put "a"; append ""; get ="a"'],
  ['set', 'add 1; *add 2; *read =[1]'],
  ['set', 'add 1; remove 1 @10-; read =[]'],
  ['set', 'add 1; delete 1; read =[]'],
  ['set', 'add 1 @0-15; read =[]'],
  ['log', '*append 1; *read =[]'],
  ['queue', '*enqueue 1; *dequeue =null'],
  ['queue', '*enqueue 1; enqueue 2; *dequeue =2'],
  ['queue', 'enqueue 1 @0-15; dequeue =null'],
  ['queue', 'enqueue 1 @0-15; enqueue 2; dequeue =2'],
  ['queue', 'enqueue 1; enqueue 2; dequeue =1 @20-40; dequeue =2'],
  ['queue', 'enqueue 1; dequeue @10-; dequeue =null'],
  ['queue', 'enqueue 1; enqueue 1; dequeue =null'],
  ['queue', 'enqueue 1; dequeue =7'],
  ['stack', 'push 1; *push 2; *pop =1'],
  ['stack', 'push 1; push 2; pop =2'],
  ['stack', 'push 1; push 2 @10-25; pop =1'],
  ['counter', 'add 1; read =0'],
])('finds the contradicting pair, if any, of a %s with %s', (model, script) => {
  const history = parseIntervals(script);
  const all = history.operations().map(({ index }) => index);
  expect(findContradictingPair(history, all, all.slice(-1), model) ?? []).toEqual(
    listMarked(script),
  );
});
