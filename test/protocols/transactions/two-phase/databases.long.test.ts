import { describe, expect, it } from 'vitest';

import { listSeeds } from '../../../support/seeds.ts';
import { excusedOf, violatedOf } from '../../run-text.ts';
import { oneOrder, runWithMonitor } from './harness.ts';

const run = (text: string, seed = '1') => runWithMonitor(text, seed).result;

describe('protocol: xa', () => {
  const audits = (more: string): string => `
name: audits
protocol: xa
topology: { servers: 3, clients: 4 }
network: { latency: [1ms, 20ms] }
duration: 3s
workload: { mix: { transfer: 3, audit: 3 }, keys: 8 }
${more}`;

  it('lets a plain read see half of a transfer', () => {
    const result = run(audits('properties: { isolation: may-fail }'));
    expect([excusedOf(result), violatedOf(result)]).toEqual([['isolation'], ['linearizable']]);
  });

  it('is strictly serializable if reads take locks', () => {
    const result = run(audits('config: { reads: locking }'));
    const verdicts = result.properties.map(({ name, verdict }) => `${name} ${verdict}`);
    expect(verdicts).toEqual(expect.arrayContaining(['isolation holds', 'linearizable holds']));
  });
});

it.each([
  ['unknownBranch: remembered, presume: commit', false],
  ['unknownBranch: error, presume: abort', false],
  ['unknownBranch: error, presume: commit', true],
])('with %s, a Prepare that arrives after its rollback is committed: %s', (config, isCommitted) => {
  const late = 'faults: [{ at: 0s, kind: messages, types: [Prepare], to: n2, delay: 500ms }]';
  expect(violatedOf(run(oneOrder(config, late))).includes('presumption-true')).toBe(isCommitted);
});

it.each([
  ['preparedOwner: server, verifyUnknown: false', []],
  ['preparedOwner: connection', []],
  ['preparedOwner: connection, verifyUnknown: false', ['agreement']],
])('with %s, a commit that is retried on a new connection violates %j', (config, violated) => {
  const lost =
    'faults: [{ at: 0s, for: 150ms, kind: messages, types: [Decision], to: n2, drop: 100% }]';
  expect(violatedOf(run(oneOrder(config, lost))).slice(0, 1)).toEqual(violated);
});

it.each(['postgres', 'mariadb'])('system: %s stays atomic under random faults', (system) => {
  const text = `
name: faults
protocol: commit
topology: { servers: 4, clients: 3 }
config: { system: ${system} }
duration: 4s
workload: { mix: { transfer: 3, order: 1, audit: 2, read: 1 }, keys: 4 }
faults: default
properties: { isolation: may-fail, linearizable: may-fail }`;
  for (const seed of listSeeds(2))
    expect(violatedOf(run(text, String(seed))), `seed ${seed}`).toEqual([]);
});
