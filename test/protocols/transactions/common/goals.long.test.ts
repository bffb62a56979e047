import { expect, it } from 'vitest';

import { tcc } from '../../../../src/protocols/transactions/tcc/index.ts';
import { commit } from '../../../../src/protocols/transactions/two-phase/index.ts';
import { runWithMonitor } from '../../monitored-run.ts';

it.each([
  ['one-phase commit', commit, '', { onePhase: false }],
  ['read-only vote', commit, '', { readOnlyVote: false }],
  ['commit by a last resource', commit, 'lastResource: true', { lastResource: false }],
  ['group commit', commit, 'groupCommit: 20ms', { groupCommitUs: 0 }],
  ['answered inquiry', commit, 'inquiryTimeout: 30ms', { termination: 'wait' }],
  [
    'decision from a peer',
    commit,
    'inquiryTimeout: 30ms, termination: cooperative',
    { termination: 'inquire' },
  ],
  ['branch recovered by a scan', commit, 'recoveryPeriod: 50ms', { recoveryPeriodUs: 0 }],
  ['alert', tcc, 'alertAfter: 1', { alertAfter: 99 }],
  ['database error', tcc, 'statementErrorPercent: 10', { statementErrorPercent: 0 }],
])('the goal "%s" is missed if the servers ignore its setting', (name, protocol, config, off) => {
  const goal = protocol.goals.find((one) => one.name === name);
  const measure = (override: object): boolean[] => {
    const createServer = (context) =>
      protocol.createServer({ ...context, config: { ...context.config, ...override } });
    const { monitor } = runWithMonitor(
      { ...protocol, createServer },
      `name: goal
protocol: ${protocol.name}
topology: { servers: 3, clients: ${name === 'read-only vote' ? 1 : 4} }
config: { ${config} }
duration: 600ms
workload: { mix: { ${name === 'read-only vote' ? 'audit' : 'transfer'}: 1 }, keys: 12 }
faults: [{ at: 0s, kind: messages, types: [${protocol === tcc ? 'Confirm' : 'Decision'}], to: n2, drop: 60% }]`,
    );
    return [goal.isReached(monitor), goal.appliesTo(monitor)];
  };
  expect(measure({})[0]).toBe(true);
  expect(measure(off)).toEqual([false, true]);
});
