import { expect, it } from 'vitest';

import { Region } from '../../../../src/search/explore/snapshot/region.ts';
import { STATE_IN_CLOSURES } from '../../../../src/sim/engine/inner-state.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { JournalEntry } from '../../../../src/sim/files/journal.ts';

const createRegion = (root: object): Region => new Region([root], () => false);

it('restores the state of a random stream, which seedrandom keeps in a closure', () => {
  const stream = new RandomStream('1', 'test');
  const draw = (): number[] => Array.from({ length: 5 }, () => stream.below(1_000_000));
  // The generator is created by the first draw.
  draw();
  const region = createRegion(stream);
  const snapshot = region.snapshot()!;
  const expected = draw();
  for (let round = 0; round < 2; round += 1) {
    region.restore(snapshot);
    expect(draw()).toEqual(expected);
  }
});

it('reports a generator, which it cannot restore', () => {
  function* task(): Generator<number> {
    yield 1;
  }
  expect(createRegion({ task: null }).snapshot()?.hasIterator).toBe(false);
  expect(createRegion({ task: task() }).snapshot()?.hasIterator).toBe(true);
});

it('rejects an iterator in a field', () => {
  const create = (atUs: unknown): object => new JournalEntry(atUs as number, () => {}, null);
  expect(createRegion(create([1])).snapshot()).not.toBeNull();
  expect(createRegion(create([1].values())).snapshot()).toBeNull();
});

it.each([
  ['a weak collection', new WeakMap()],
  ['an object of a class that is not instrumented', new URL('file:///')],
])('rejects %s', (_, value) => {
  expect(createRegion({ value }).snapshot()).toBeNull();
});

it('rejects an object of a class that is marked as keeping state in closures', () => {
  const createSubclass = (statics: object): object => {
    const subclass = Object.assign(class extends RandomStream {}, statics);
    // This file is not instrumented.
    const fields = ['', '', () => 0, () => 0, () => {}];
    Object.defineProperty(subclass, Symbol.for('splitbrain.snapshotFields'), { value: fields });
    return new subclass('1', 'test');
  };
  expect(createRegion(createSubclass({})).snapshot()).not.toBeNull();
  expect(createRegion(createSubclass({ [STATE_IN_CLOSURES]: true })).snapshot()).toBeNull();
});
