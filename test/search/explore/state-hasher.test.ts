import { expect, it } from 'vitest';

import { StateHasher } from '../../../src/search/explore/state-hasher.ts';
import { INNER_STATE } from '../../../src/sim/engine/inner-state.ts';
import { SequenceMap } from '../../../src/sim/engine/sequence-map.ts';
import { RaftLog } from '../../../src/protocols/consensus/raft/log.ts';

const hasher = new StateHasher(['env']);
const same = (one: unknown, other: unknown): boolean => {
  const [first, second] = [hasher.of(one), hasher.of(other)];
  return first.a === second.a && first.b === second.b;
};

/** An uninstrumented class. */
class Uninstrumented {
  value: unknown;
  constructor(value: unknown) {
    this.value = value;
  }
}

it('caches the hashes of immutable objects, and distinguishes finite from infinite times', () => {
  const decisive = new StateHasher([], ['voters'], 'decisive');
  const immutable = { voters: [1, 2], heardUs: 5 };
  const first = decisive.of(immutable);
  expect(decisive.of([immutable])).toEqual(decisive.of([{ voters: [1, 2], heardUs: 7 }]));
  expect(decisive.of(immutable)).toEqual(first);
  expect(decisive.of({ ...immutable, heardUs: -Infinity })).not.toEqual(first);
});

function withInnerState(state: unknown): object {
  return { [INNER_STATE]: () => state };
}

function createLog(...terms: number[]): RaftLog {
  const log = new RaftLog();
  for (const [position, term] of terms.entries())
    log.append({
      index: position + 1,
      term,
      prevTerm: 0,
      command: null,
      membership: null,
      timeUs: position,
    });
  return log;
}

it.each([
  [{ a: 1 }, { a: 2 }],
  [{ a: { b: 1 } }, { a: { b: 2 } }],
  [{ a: 1 }, { b: 1 }],
  [{}, { a: 1 }],
  [
    [1, 2],
    [2, 1],
  ],
  [[], [undefined]],
  [new Map([[1, { a: 1 }]]), new Map([[1, { a: 2 }]])],
  [new Set([1]), new Set([1, 2])],
  [new Uninstrumented({ a: 1 }), new Uninstrumented({ a: 2 })],
  [withInnerState(1), withInnerState(2)],
  [1, 1.5],
  ['1', 1],
  [createLog(1, 1), createLog(1, 2)],
])('%o and %o have different hashes', (one, other) => {
  expect(same(one, other)).toBe(false);
});

it.each([
  [
    { a: 1, b: 2 },
    { b: 2, a: 1 },
  ],
  [
    { a: 1, sentUs: 1, env: 1, act: () => 1 },
    { a: 1, sentUs: 2, env: 2, act: () => 2 },
  ],
  [new Set([1, 2]), new Set([2, 1])],
  [new Uninstrumented([1]), new Uninstrumented([1])],
  [createLog(1, 2), createLog(1, 2)],
])('%o and %o have the same hash', (one, other) => {
  expect(same(one, other)).toBe(true);
});

it('in whole mode covers times, collection order and private fields, and flags unknown classes', () => {
  const whole = new StateHasher(['env'], [], 'whole');
  expect(whole.of({ atUs: 20 })).not.toEqual(whole.of({ atUs: 40 }));
  expect(whole.of(new Set([1, 2]))).not.toEqual(whole.of(new Set([2, 1])));
  const [one, other] = [new SequenceMap<string>(), new SequenceMap<string>()];
  one.set(1, 'a');
  other.set(1, 'b');
  expect(whole.of(one)).not.toEqual(whole.of(other));
  expect(whole.sawUnknownClass).toBe(false);
  whole.of(new Uninstrumented(1));
  expect(whole.sawUnknownClass).toBe(true);
});
