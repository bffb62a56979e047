import { expect, it } from 'vitest';

import { walk } from '../../../src/search/systematic/sample.ts';
import { RandomStream } from '../../../src/sim/index.ts';

const createFault = (kind: string, step = {}, messages: object[] = []) => ({
  kind,
  step: { signature: 'usual', isBoot: false, diskChanges: 0, sent: [], ...step },
  messages,
  atUs: 10,
});

/** A run that offers the same further faults after every fault. */
function createTrial(nextFaults: object[], faults: object[] = [], isOpen = false, ended = 0) {
  return {
    nextFaults,
    faults,
    ended,
    steps: [{ signature: 'usual' }],
    endings: isOpen && faults.length > ended ? [{ index: 0 }, { index: 0 }] : [],
    withFault: (index: number) =>
      createTrial(nextFaults, [...faults, nextFaults[index]], isOpen, ended),
    withEnding: () => createTrial(nextFaults, faults, isOpen, ended + 1),
  };
}

const listWalks = (offered: object[], isOpen = false) =>
  Array.from({ length: 60 }, (_, seed) => [
    ...walk(createTrial(offered, [], isOpen), new RandomStream(String(seed), 'test')),
  ]);
const listShapes = (walks): string[] =>
  [...new Set(walks.map((trials) => trials.map(({ faults }) => faults.length).join('')))].sort();

const DEEPER = ['12', '123', '1234'];

it('a run without further faults has no walk', () => {
  expect(listShapes(listWalks([]))).toEqual(['']);
});

it.each([
  ['pause', { diskChanges: 1 }, [], false],
  ['lost message', {}, [{}], false],
  ['kill', {}, [], false],
  ['kill', { diskChanges: 1, sent: [{}] }, [], false],
  ['kill', { diskChanges: 1, isBoot: true }, [{}], false],
  ['kill', { diskChanges: 1 }, [], true],
  ['kill', { sent: [{}, {}] }, [{}], true],
])(
  'a walk adds two to four of %s at %j, losing %j, and fans out: %s',
  (kind, step, messages, fansOut) => {
    const walks = listWalks(Array(5).fill(createFault(kind, step, messages)));
    const fanned = fansOut ? ['12222', '123333', '1234444'] : [];
    expect(listShapes(walks)).toEqual([...DEEPER, ...fanned].sort());
  },
);

it('a walk keeps to at most two kinds, and every kind has walks', () => {
  const kinds = ['kill', 'lost message', 'pause', 'slow'];
  const used = listWalks(kinds.map((kind) => createFault(kind))).map((trials) => [
    ...new Set(trials.at(-1).faults.map(({ kind }) => kind)),
  ]);
  expect(Math.max(...used.map(({ length }) => length))).toBe(2);
  expect([...new Set(used.flat())].sort()).toEqual(kinds);
  expect(used.filter((one) => one.join() === 'lost message').length).toBeGreaterThan(20);
});

it('a fault may end before the next one, and the last run of a walk ends one', () => {
  const walks = listWalks([createFault('pause')], true);
  expect(new Set(walks.map(([, second]) => second.ended))).toEqual(new Set([0, 1]));
  for (const trials of walks) {
    const [before, last] = trials.slice(-2);
    expect([last.faults, last.ended]).toEqual([before.faults, before.ended + 1]);
    expect([before.needsSteps, last.needsSteps]).toEqual([true, false]);
  }
});

it('after two faults, old messages are copied into new states, those that write first', () => {
  const copy = (step: object, arrivedUs = 10) =>
    createFault('copied message', step, [{ arrivedUs }]);
  const stored = copy({ signature: 'new', diskChanges: 2 });
  const plain = copy({ signature: 'new' });
  const ignored = [copy({}), copy({ signature: 'new', diskChanges: 1 }, 11)];
  const loss = createFault('lost message', { signature: 'new', diskChanges: 1 }, [
    { arrivedUs: 0 },
  ]);
  const walks = listWalks([loss, ...ignored, ...Array(4).fill(plain), stored]).map((trials) =>
    trials.map(({ faults }) => faults.at(-1)),
  );
  const losing = walks.filter(([first, second]) => first === loss && second === loss);
  expect(losing.length).toBeGreaterThan(20);
  for (const added of losing) expect(added.slice(2, 6)).toEqual([stored, plain, plain, plain]);
});
