// A nearby run counts against a fix only if correct code would pass it.
import { expect, it } from 'vitest';

import { EntryRuns } from '../../../src/search/corpus/entry-runs.ts';
import { recordExpectation } from '../../../src/search/corpus/record.ts';
import { verifyEntry } from '../../../src/search/corpus/verify.ts';
import { toSnapshot } from '../../../src/search/documents/snapshot.ts';
import { createStoreSubject, toScript } from '../../scenario/checks/scripted-store.ts';

const SCENARIO = {
  ...toScript('c1 write x 1', 'c2 read x'),
  duration: '20ms',
  liveness: 'none',
  seed: '1',
};
/** The read of the saved run arrives at this time. */
const READ_US = 6000;

const FAILS = {
  always: () => true,
  never: () => false,
  nearby: (nowUs: number) => nowUs !== READ_US,
};

function createSubject(when: keyof typeof FAILS, keys = {}) {
  const respond = ({ f, nowUs, monitor }): void => {
    if (f === 'read' && FAILS[when](nowUs)) monitor.violate('first');
  };
  return createStoreSubject({ respond }, { ...SCENARIO, ...keys });
}

const ENTRY = recordExpectation(createSubject('always'), '1', 'holds', '0.1.0');

it.each([
  ['nearby', 'never', 'still failing'],
  ['nearby', 'nearby', 'fixed'],
  ['nearby', 'always', 'still failing'],
  ['always', 'always', 'still failing'],
])('a changed rule that fails %s, of a protocol that fails %s: %s', (changed, base, status) => {
  const subject = createSubject(changed);
  const protocols = {
    store: { ...subject.protocols['store'], basedOn: 'base' },
    base: { ...createSubject(base).protocols['store'], name: 'base' },
  };
  expect(verifyEntry({ ...subject, protocols }, ENTRY, { effort: 0.02 }).status).toBe(status);
});

it.each([
  [{ outcomes: { op1: 'fail' } }, 'changed'],
  [{ outcomes: { op1: 'ok' } }, 'fixed'],
])('a saved run that now requires %j is %s', (require, status) => {
  const script = SCENARIO.script.map((step, index) => ({ ...step, id: `op${index + 1}` }));
  const subject = createSubject('never', { script, require });
  expect(verifyEntry(subject, ENTRY, { effort: 0.01 }).status).toBe(status);
});

it.each([
  [{}, {}, 1],
  [{ duration: '30ms' }, {}, 2],
  [{ nemesis: { weights: { 'clock-step': 1 } } }, {}, 3],
  [{ duration: '30ms' }, { tags: ['swarm-suite'] }, 3],
])(
  'an original run with %j, from a source with %j, gives %i families of runs',
  (keys, tags, families) => {
    const subject = createSubject('never');
    const original = toSnapshot({ ...subject.document, ...keys });
    const source = { scenario: 'test', file: 'test.yaml', settings: { ...original, ...tags } };
    const runs = new EntryRuns(subject, { ...ENTRY, original, source }).runAll(1);
    const [saved, stored, ...nearby] = Array.from(
      { length: 3 + families },
      () => runs.next().value,
    );
    expect([saved.kind, stored.kind, stored.hasSavedFaults]).toEqual(['saved', 'original', false]);
    // Each family gets one run before any gets a second.
    expect(nearby.slice(0, families).map(({ hasSavedFaults }) => hasSavedFaults)).toEqual([
      true,
      ...Array(families - 1).fill(false),
    ]);
    expect(nearby.at(-1).hasSavedFaults).toBe(true);
  },
);
