import { expect, it } from 'vitest';

import { check } from '../../../../src/checker/check.ts';
import { proveLinearizable } from '../../../../src/checker/linearizability/check-linearizable.ts';
import { compileModelTasks } from '../../../../src/checker/linearizability/compile/search-tasks.ts';
import { DEFAULT_BUDGET } from '../../../../src/checker/linearizability/search/budget.ts';
import { frontierSearch } from '../../../../src/checker/linearizability/search/frontier-search.ts';
import { findModel, selectVariant } from '../../../../src/checker/models/catalogue.ts';
import { expectOfSample, listSeeds } from '../../../support/seeds.ts';
import { listMarked, parseIntervals } from '../../intervals.ts';
import { LIVE_OBJECTS, liveHistory } from '../../oracle/live-objects.ts';
import { drawFrom } from '../../oracle/random-histories.ts';

const MONITORED = LIVE_OBJECTS.filter(
  ({ name }) =>
    /^(queues|stacks|logs|texts of|sets that|counters)/.test(name) && !/peek/.test(name),
);

// These histories are too long for brute force.
it.each(MONITORED)('the monitor of $name agrees with the search', (object) => {
  const truths = listSeeds(40).map((seed) => {
    const history = liveHistory(drawFrom(seed + 66_000), object, {
      operations: 12,
      clients: 2 + (seed % 3),
      wrongOneIn: 6,
      crashOneIn: [0, 8][seed % 2]!,
    });
    const model = selectVariant(findModel(object.model)!, history.columns.functions);
    const truth = compileModelTasks(history, model, history.dialect).every(
      ({ task }) => frontierSearch(task, DEFAULT_BUDGET).outcome === 'linearizable',
    );
    expect(proveLinearizable(history, model, DEFAULT_BUDGET), `seed ${seed}`).toBe(truth);
    return truth;
  });
  expectOfSample(new Set(truths).size).toBe(2);
});

// The marked operations are the counterexample. A history without any is linearizable.
it.each([
  ['kv', 'append "a"; append "ab"; append "b"; get ="aabb"'],
  ['kv', 'append "a" @0-5; append "ab" @1-6; append "b" @2-7; get ="abab"'],
  ['kv', 'append "a" @0-; get =null; get ="a"'],
  ['kv', 'append "a" @0-; *get =""'],
  ['kv', 'append "a" @0-; *get =1'],
  ['kv', 'append "ab" @0-; *get ="a"; get ="ab"'],
  ['kv', 'append "a" @0-; append "b" @1-; *get ="b"; *get ="ab"'],
  ['kv', 'append "a" @0-; *get ="a"; *get =null'],
  ['set', 'add 1 @0-; add 2 @1-; *read =[1] @5-8; *read =[2] @6-9'],
  ['set', 'add 1 @0-; read =[1]; add 1; read =[1]'],
  ['set', 'add 1 =true; read; get =[1]'],
  ['set', '*add 1 =true; *add 1 =true; read =[1]'],
])('checks a %s with %s', (model, script) => {
  const { verdict, core } = check(parseIntervals(script), { model, consistency: 'linearizable' });
  const expected = listMarked(script);
  expect([verdict, core]).toEqual([expected.length > 0 ? 'violated' : 'holds', expected]);
});

it.each([
  // Element 2 arrives before element 1 can leave, so the queue is never empty.
  ['queue', 'enqueue 1; enqueue 2; dequeue =1; dequeue =null; dequeue =2', 'violated'],
  [
    'queue',
    'enqueue 1; dequeue =null @5-45; enqueue 2; dequeue =1; enqueue 3 @32-33; dequeue =2 @35-36; dequeue =3',
    'violated',
  ],
  [
    'queue',
    'enqueue 1; dequeue =null @5-45; enqueue 2; dequeue =1; enqueue 3 @32-37; dequeue =2 @35-36; dequeue =3',
    'holds',
  ],
  ['queue', 'enqueue 1; enqueue 2; enqueue 3; dequeue @30-; dequeue @31-; dequeue =3', 'holds'],
  ['stack', 'push 1; push 2; push 3; pop @30-; pop =2; pop @50-; pop =null', 'holds'],
  ['stack', 'push 1; push 2; pop @20-; pop =1; push 3; push 4; pop @60-; pop =3', 'holds'],
])('the %s monitor decides %s without a search', (model, script, verdict) => {
  const result = check(parseIntervals(script), { model });
  expect(result.verdict).toBe(verdict);
  expect(result.procedure).toMatch(/^\w+ monitor/);
});
