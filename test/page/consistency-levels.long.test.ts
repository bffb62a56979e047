import { expect, test } from 'vitest';

import { checkAll } from '../../src/checker/index.ts';
import { DEFAULT_DIALECT, readEvents } from '../../src/history/index.ts';
import { collectOperations } from '../../src/report/html/operation-data.ts';
import { buildLevelProblem } from '../../src/page/model/manual-order.ts';
import { findCycle } from '../../src/page/model/orders/find-cycle.ts';
import { findOrder } from '../../src/page/model/orders/find-order.ts';
import { LEVELS, toConsistency } from '../../src/page/model/orders/levels.ts';
import { PrefixVerdicts } from '../../src/page/model/orders/prefix-verdicts.ts';
import { RandomStream } from '../../src/sim/index.ts';

const MODEL = { name: 'kv', ...DEFAULT_DIALECT };
const SEEDS = 400;

/** A read returns any value that was written so far. Odd seeds write some values twice. */
function generateEvents(seed: number) {
  const random = new RandomStream(String(seed), 'test/report/levels');
  const written = { x: [null], y: [null] };
  const open = new Map();
  return Array.from({ length: 14 }, (_, time) => {
    const process = random.below(2 + (seed % 3 === 0 ? 1 : 0));
    const call = open.get(process);
    if (open.delete(process)) {
      const value = call.f === 'read' ? random.pick(written[call.key]) : call.value;
      return { ...call, type: 'ok', value, time };
    }
    const [f, key] = [random.pick(['read', 'write']), random.pick(['x', 'y'])];
    const value = f === 'read' ? null : seed % 2 === 0 ? time : random.below(2);
    if (f === 'write') written[key].push(value);
    open.set(process, { process, f, key, value });
    return { ...open.get(process), type: 'invoke', time };
  });
}

const toOperations = (events) => collectOperations(readEvents(events), null, Number);
const checkLevel = (events, level) =>
  checkAll(events, { model: 'kv', only: [toConsistency(level)] }).verdicts[0].verdict;

test('the rule of a level accepts an order exactly if the checker passes the history', () => {
  const ladders = new Set();
  for (let seed = 0; seed < SEEDS; seed += 1) {
    const events = generateEvents(seed);
    const ladder = LEVELS.map((level) => {
      const problem = buildLevelProblem(toOperations(events), MODEL, level);
      const verdict = checkLevel(events, level);
      const context = `seed ${seed}, ${level}`;
      expect(findOrder(problem) === null ? 'violated' : 'holds', context).toBe(verdict);
      // With repeated values, a violation need not have a single cycle.
      if (verdict === 'holds' || seed % 2 === 0)
        expect(findCycle(problem).length > 0, context).toBe(verdict === 'violated');
      return verdict;
    });
    ladders.add(ladder.join());
  }
  expect(ladders.size).toBe(LEVELS.length + 1);
});

test('a verdict covers the operations up to the cursor', () => {
  for (let seed = 0; seed < SEEDS / 10; seed += 1) {
    const events = generateEvents(seed);
    const verdicts = new PrefixVerdicts(toOperations(events), MODEL);
    for (const level of LEVELS) {
      expect(verdicts.at(level, { timeUs: 0, row: 0 }).verdict).toBe('undecided');
      for (const { time } of events.filter(({ type }) => type === 'ok'))
        expect(verdicts.at(level, { timeUs: time, row: 0 }).verdict, `seed ${seed}`).toBe(
          checkLevel(events.slice(0, time + 1), level),
        );
    }
  }
});

test('a level that the checker cannot decide does not pass', () => {
  const events = [
    { process: 0, type: 'invoke', f: 'append', value: 'a' },
    { process: 0, type: 'ok', f: 'append', value: 'a' },
    { process: 0, type: 'invoke', f: 'read' },
    { process: 0, type: 'ok', f: 'read', value: 'b' },
  ].map((event, time) => ({ ...event, key: 'x', time }));
  const verdicts = new PrefixVerdicts(toOperations(events), MODEL);
  expect(LEVELS.map((level) => verdicts.at(level, { timeUs: 3, row: 0 }).verdict)).toEqual([
    'violated',
    'violated',
    'undecided',
  ]);
});
