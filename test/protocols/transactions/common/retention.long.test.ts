import { describe, expect, it } from 'vitest';

import {
  createWatermark,
  Watermarks,
} from '../../../../src/protocols/transactions/common/watermarks.ts';
import { tcc } from '../../../../src/protocols/transactions/tcc/index.ts';
import { commit } from '../../../../src/protocols/transactions/two-phase/index.ts';
import { runWithMonitor, withVerdict } from '../../monitored-run.ts';

describe('watermarks', () => {
  it('cover the earlier ids of their source that are not open', () => {
    const finished = new Watermarks([createWatermark('c1/10', [8]), createWatermark('a.b.2.1')]);
    const ids = ['c1/8', 'c1/9+', 'c1/10', 'c2/1', 'a.b.1.99', 'a.b.2.1', 'other'];
    expect(ids.filter((id) => finished.covers(id))).toEqual(['c1/9+', 'a.b.1.99']);
  });

  it('never uncover an id, in either order', () => {
    const both = [createWatermark('c1/4', [1, 2]), createWatermark('c1/6', [2, 3, 5])];
    for (const order of [both, both.toReversed()])
      expect(new Watermarks(order).list()).toEqual([createWatermark('c1/6', [2, 5])]);
  });
});

it.each([
  [commit, 'presume: abort'],
  [commit, 'presume: commit, lastResource: true, termination: cooperative'],
  [tcc, 'fenceRetention: 1300ms, messageLifetime: 1s'],
])(
  'a late copy of every message is harmless after a restart from a checkpoint (%#)',
  (protocol, config) => {
    const { result, monitor } = runWithMonitor(
      protocol,
      `name: copies
protocol: ${protocol.name}
topology: { servers: 3, clients: 2 }
config: { ${config} }
network: { latency: 5ms }
duration: 2s
workload: { mix: { transfer: 3, order: 1, audit: 1 }, keys: 3 }
faults:
  - { at: 0s, kind: late, duplicate: 100%, delay: 900ms }
  - { at: 0s, kind: late, duplicate: 100%, delay: 900ms, from: clients }
  - { at: 1500ms, for: 10ms, kind: power-loss, target: servers }`,
    );
    expect(withVerdict(result, 'violated')).toEqual([]);
    expect(withVerdict(result, 'holds')).toContain('state-bounded');
    for (const log of monitor.logs.values()) expect(log.compactions).toBeGreaterThan(0);
  },
);

it.each([commit, tcc])('a restart of $name does not bring finished requests back', (protocol) => {
  const programs = new Map();
  const createServer = (context) =>
    programs.set(context.env.id, protocol.createServer(context)).get(context.env.id);
  const transfer = '{ at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 1 } }';
  const { scenario } = runWithMonitor(
    { ...protocol, createServer },
    `name: replay
protocol: ${protocol.name}
topology: { servers: 3, clients: 1 }
duration: 1s
script: [${transfer}, ${transfer}, ${transfer}]
faults: [{ at: 800ms, for: 10ms, kind: kill, target: servers }]`,
  ).result;
  const sizes = [...programs.values()]
    .flatMap((program) =>
      protocol.idleState.listTables(program, scenario.config, scenario.recoveryContext),
    )
    .filter(({ name }) => name.endsWith('requests'))
    .map(({ size }) => size);
  expect(new Set(sizes)).toEqual(new Set([1]));
});

describe('a transaction that its last resource decided without a decision record', () => {
  const run = (operation: string, ...faults: string[]) => {
    const { result, monitor } = runWithMonitor(
      commit,
      `name: last
protocol: commit
topology: { servers: 3, clients: 1 }
config: { lastResource: true }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 3s
script: [{ at: 100ms, client: c1, key: x, ${operation} }]
faults: [${faults.join()}]`,
    );
    expect(withVerdict(result, 'violated')).toEqual([]);
    return [monitor.metrics.committed, monitor.metrics.messages.get('OnePhase')];
  };
  const restart = (kind: string) => `{ at: 1500ms, for: 10ms, kind: ${kind}, target: n1 }`;

  it('does not run again after an abort and a restart', () => {
    const losesBranch =
      '{ when: { message: Prepare, on: sent }, for: 1ms, kind: kill, target: n3 }';
    expect(run('do: transfer, value: { to: y, amount: 1 }', losesBranch, restart('kill'))).toEqual([
      0, 1,
    ]);
  });

  it('keeps its outcome if the end record is lost and the last resource has forgotten it', () => {
    expect(run('do: audit, value: [x, y]', restart('power-loss'))).toEqual([1, 2]);
  });
});
