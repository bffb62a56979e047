import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { runScenario } from '../../src/scenario/runner/run.ts';
import { addReport, emptyTally } from '../../src/search/campaign/tally.ts';
import { compileDocument, readSubject, withDocument } from '../../src/search/documents/document.ts';

function run(name, changes) {
  const file = new URL(`../../scenarios/defaults/${name}-defaults.yaml`, import.meta.url);
  const subject = readSubject(readFileSync(file, 'utf8'), name);
  const document = { ...subject.document, duration: '3s', ...changes };
  return runScenario(compileDocument(withDocument(subject, document)), { seed: '1' });
}

const nemesis = {
  weights: { 'kill-leader': 1, 'pause-leader': 1, 'isolate-leader': 1 },
  gap: ['150ms', '200ms'],
  for: ['50ms', '100ms'],
};
const listTargets = ({ faults }) => [...new Set(faults.map(({ targets }) => targets.join()))];

it.each([
  ['commit', 'n1'],
  ['three-phase', 'n1'],
  ['tcc', 'n1'],
  ['saga', 'n1'],
  ['percolator', 'n1'],
  ['messaging', 'n2'],
  ['notification', 'n2'],
])('faults on the leader hit the central server of %s', (name, central) => {
  expect(listTargets(run(name, { nemesis }))).toEqual([central]);
  const faults = [{ at: '1s', kind: 'kill', target: 'leader', for: '100ms' }];
  expect(listTargets(run(name, { nemesis: undefined, faults }))).toEqual([central]);
});

it.each([
  ['redlock', {}],
  ['replication', { writes: 'quorum' }],
])('random faults on the leader hit any server of %s with %j', (name, config) => {
  const targets = listTargets(run(name, { nemesis, config }));
  expect(targets).not.toContain('');
  expect(targets.length).toBeGreaterThan(1);
});

it('does not count a fault without a target as injected', () => {
  const faults = [
    { at: '1ms', kind: 'kill', target: 'leader', for: '1ms', mayMiss: true },
    { at: '1s', kind: 'kill', target: 'leader', for: '100ms' },
  ];
  const tally = emptyTally();
  addReport(tally, 'raft', {
    result: run('raft', { nemesis: undefined, faults }),
    outcome: 'passed',
    failures: [],
    marks: new Set(),
    divergence: null,
  });
  expect(tally.faults.kill).toMatchObject({ drawn: 2, began: 1, bit: 1 });
});
