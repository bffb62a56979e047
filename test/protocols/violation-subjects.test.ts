import { readFileSync } from 'node:fs';

import { expect, it } from 'vitest';

import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import type { PropertyResult, RunResult } from '../../src/scenario/run/run-result.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { runText } from './run-text.ts';

function runShipped(name: string): RunResult {
  const text = readFileSync(new URL(`../../scenarios/${name}.yaml`, import.meta.url), 'utf8');
  return runScenario(compileScenario(text, name, PROTOCOLS), { seed: '1' });
}

function findViolation({ properties }: RunResult, property: string): PropertyResult {
  return properties.find(({ name, verdict }) => name === property && verdict === 'violated')!;
}

it.each([
  ['raft/figure8-bug', 'own-term-commit', { kind: 'entry', index: 2 }],
  ['raft/split-brain-double-vote', 'election-safety', { kind: 'election', term: 1 }],
  ['redlock/lost-reply-orphan-ackers-only', 'no-forgotten-orphan', { kind: 'lock', key: 'x' }],
  ['zookeeper/zk-release-swallowed', 'no-orphan', { kind: 'lock', key: 'x' }],
])('%s names the subject of %s', (scenario, property, subject) => {
  expect(findViolation(runShipped(scenario), property).subject).toEqual(subject);
});

it('says what the clients of a split vote wait for', () => {
  const { subject, because } = findViolation(
    runShipped('redlock/redlock-2-2-split-hangs'),
    'liveness',
  );
  expect(subject).toEqual({ kind: 'lock', key: 'x' });
  expect(because[0]).toContain('2 of 4 nodes');
});

it('names the branch that a transaction still waits for', () => {
  const run = runText(`
protocol: tcc
duration: 1s
liveness: 1ms
script: [{ at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 1 } }]
faults: [{ at: 0s, kind: messages, to: n3, types: [Confirm], drop: 100% }]
`);
  expect(findViolation(run, 'every-transaction-ends')).toMatchObject({
    subject: { kind: 'transaction', id: 'n1.1.1' },
    nodes: ['n1', 'n3'],
    sentence: expect.stringMatching(/confirm.*acknowledged by n3/),
  });
});
