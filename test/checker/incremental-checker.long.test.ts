import { describe, expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import { generateHistory } from '../../src/bench/checker/generate-history.ts';
import { IncrementalChecker } from '../../src/checker/linearizability/stream/incremental-checker.ts';
import { HistoryBuilder } from '../../src/history/history-builder.ts';
import type { History, Operation } from '../../src/history/history.ts';
import { ORACLE_TYPES } from './oracle/data-types.ts';
import { drawFrom, randomHistory } from './oracle/random-histories.ts';

interface Event {
  readonly op: Operation;
  readonly ends: boolean;
}

/**
 * Lists the events of a history in order. An operation with an unknown outcome has no completion
 * event.
 */
function listEvents(history: History): Event[] {
  const events = history
    .operations()
    .flatMap((op) => [
      { at: op.invoke, op, ends: false },
      ...(op.complete === Infinity ? [] : [{ at: op.complete, op, ends: true }]),
    ]);
  return events.sort((a, b) => a.at - b.at);
}

/** Finds the first violating event by checking every prefix. Returns -1 if there is none. */
function firstViolation(events: readonly Event[], history: History, model: string): number {
  for (let length = 1; length <= events.length; length++) {
    if (!events[length - 1]!.ends) continue;
    const builder = new HistoryBuilder();
    for (const { op, ends } of events.slice(0, length))
      if (ends) builder.complete(op.process, op.status, op.output, NaN, op.error);
      else builder.invoke(op.process, op.f, op.key, op.input);
    const prefix = builder.build({ dialect: history.dialect });
    if (check(prefix, { model }).verdict === 'violated') return length - 1;
  }
  return -1;
}

describe('the incremental checker', () => {
  it.each(ORACLE_TYPES.map((type) => [type.name, type] as const))(
    'stops at the first violating event: %s',
    (_, type) => {
      let violated = 0;
      for (let seed = 1; seed <= 150; seed++) {
        const draw = drawFrom(seed + 400_000);
        const history = randomHistory(draw, 8, 4, type.requests(), type.dialect, 8);
        const events = listEvents(history);
        const checker = new IncrementalChecker(type.model, history.dialect);
        let stopped = -1;
        events.forEach(({ op, ends }, at) => {
          if (stopped >= 0) return;
          if (!ends) checker.invoke(op.process, op.f, op.key, op.input);
          else if (checker.complete(op.process, op.status, op.output, op.error) !== undefined)
            stopped = at;
        });
        expect([seed, stopped]).toEqual([seed, firstViolation(events, history, type.model)]);
        if (stopped >= 0) violated++;
      }
      expect(violated).toBeGreaterThan(10);
    },
  );

  it('retains bounded state however long the history is', () => {
    const history = generateHistory({
      kind: 'register',
      operations: 20_000,
      clients: 5,
      keys: 2,
      crashedPerMille: 0,
      staleRead: false,
      seed: 3,
    });
    const checker = new IncrementalChecker('register');
    let maxRetained = 0;
    for (const { op, ends } of listEvents(history)) {
      if (!ends) checker.invoke(op.process, op.f, op.key, op.input);
      else expect(checker.complete(op.process, op.status, op.output)).toBeUndefined();
      maxRetained = Math.max(maxRetained, checker.retained);
    }
    expect(maxRetained).toBeLessThan(200);
  });
});

/**
 * Starts `clients` concurrent increments and completes `completed` of them, highest count first.
 */
function increments(clients: number, completed: number): IncrementalChecker {
  const checker = new IncrementalChecker('counter');
  for (let process = 0; process < clients; process++)
    checker.invoke(process, 'increment', undefined, null);
  for (let value = completed; value >= 1; value--)
    expect(checker.complete(value, 'ok', value)).toBeUndefined();
  for (let process = completed + 1; process < clients; process++)
    checker.complete(process, 'info', null);
  return checker;
}

describe('the incremental checker at its limits', () => {
  it.each([
    ['configurations', 80, 60],
    ['concurrent operations', 200, 150],
  ])('reports undecided and no violation when there are too many %s', (_, clients, completed) => {
    const checker = increments(clients, completed);
    expect(checker.undecided).toBe(true);
    expect(checker.violation).toBeUndefined();
  });

  it('is not undecided within its limits', () => {
    expect(increments(8, 4).undecided).toBe(false);
  });
});
