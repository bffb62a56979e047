import { describe, expect, it } from 'vitest';

import { compileScenario } from '../../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import { getMetric, withVerdict } from '../../monitored-run.ts';
import { acceptRisks } from '../../run-text.ts';

const ORDER = { at: '100ms', client: 'c1', do: 'order', key: 'x', value: { price: 7 } };
const TRANSFER = { ...ORDER, do: 'transfer', value: { to: 'y', amount: 7 } };
const DROP = { at: '1ms', kind: 'messages', drop: '100%' };

function run(protocol: string, servers: unknown, rest: object) {
  const document = {
    name: 'one-transaction',
    protocol,
    topology: { servers, clients: 1 },
    network: { latency: '5ms' },
    disk: { sync: '1ms', unsynced: 'none' },
    duration: '5s',
    script: [ORDER],
    ...rest,
  };
  const scenario = compileScenario(acceptRisks(JSON.stringify(document)), 'test.yaml', PROTOCOLS);
  return runScenario(scenario, { seed: '1', freeze: true });
}

function expectOnlyBugToFail(protocol: string, servers: unknown, bug: string, rest: object): void {
  const { caughtBy } = PROTOCOLS[protocol].bugs.find(({ id }) => id === bug);
  expect(withVerdict(run(protocol, servers, rest), 'violated')).toEqual([]);
  const violated = withVerdict(run(protocol, servers, { ...rest, bug }), 'violated');
  expect(violated).toContain(caughtBy.find((name) => violated.includes(name)));
}

describe('one transaction fails with the planted bug, and not without it', () => {
  it.each([
    ['commit', 'heuristic-not-forced'],
    ['commit', 'heuristic-branch-aborts'],
    ['commit', 'heuristic-as-decision'],
    ['commit', 'heuristic-awaits-scan'],
    ['three-phase', 'recovered-pre-commit-counts'],
    ['three-phase', 'nothing-while-preparing'],
    ['three-phase', 'termination-not-forced'],
    ['three-phase', 'old-coordinator-terminates'],
    ['three-phase', 'uncertain-while-deciding'],
    ['three-phase', 'stale-state-counts'],
    ['three-phase', 'silent-refusal'],
    ['messaging', 'alignment-ends-retries'],
  ])('%s: %s', (protocol, bug) => {
    const { serverNames, config, faults } = PROTOCOLS[protocol].bugs.find(
      ({ id }) => id === bug,
    ).setup;
    const servers = serverNames ?? (protocol === 'commit' ? 4 : ['tm', 'rm1', 'rm2', 'rm3']);
    const script = [serverNames === undefined ? ORDER : TRANSFER];
    expectOnlyBugToFail(protocol, servers, bug, { config, faults, script });
  });

  it.each(['commit', 'nothing'])('a no vote after a yes vote, with presume: %s', (presume) => {
    const first = { at: '1ms', kind: 'message', nth: 1 };
    expectOnlyBugToFail('commit', 3, 'no-vote-after-yes', {
      config: { presume, termination: 'cooperative' },
      script: [TRANSFER],
      faults: [
        { ...first, type: 'Prepare', from: 'n1', to: 'n3', arrives: [] },
        { ...first, type: 'Prepare', from: 'n1', to: 'n2', arrives: ['121ms', '350ms'] },
        { ...first, type: 'Vote', from: 'n2', to: 'n1', arrives: [] },
        { at: '400ms', kind: 'power-loss', target: 'n2', for: '10ms' },
      ],
    });
  });

  it('a decision during the fsync of a heuristic outcome', () => {
    expectOnlyBugToFail('commit', 3, 'heuristic-not-forced', {
      config: { heuristic: 'commit', heuristicTimeout: '500ms' },
      disk: { sync: '10ms', unsynced: 'none' },
      script: [TRANSFER],
      faults: [
        {
          when: { mark: 'prepared' },
          kind: 'clog',
          from: 'n1',
          to: 'n2',
          until: { when: { mark: 'alert' } },
        },
      ],
    });
  });
});

it('a restarted pre-committed participant follows a terminator that aborted and crashed', () => {
  const { properties } = run('three-phase', 4, {
    faults: [
      { ...DROP, types: ['PreCommit'], from: 'n1', to: ['n2', 'n3'] },
      { when: { mark: 'pre-committing' }, kind: 'kill', target: 'n1', for: '4s' },
      { when: { mark: 'pre-committed' }, kind: 'kill', target: 'n4', for: '1500ms' },
      { when: { mark: 'resolved', node: 'n2' }, kind: 'kill', target: 'n2', for: '3s' },
    ],
  });
  expect(properties.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});

it.each([
  ['Vote', []],
  ['Prepare', ['coverage']],
])('an abort tests something only if a branch was prepared: lost %s', (type, vacuous) => {
  expect(
    withVerdict(run('commit', 4, { faults: [{ ...DROP, types: [type] }] }), 'vacuous'),
  ).toEqual(vacuous);
});

it('the polls of a restarted participant do not block three-phase commit', () => {
  const result = run('three-phase', 4, {
    faults: [
      { when: { mark: 'prepared' }, kind: 'kill', target: 'n1' },
      { at: '200ms', kind: 'kill', target: 'n2', for: '5ms' },
    ],
  });
  expect(getMetric(result, 'in-doubt-max')).toBeLessThan(1_500_000);
});

it('a retry that a broker fetches from its replica is not a new one', () => {
  const result = run('messaging', 4, {
    config: { replicas: 1, flush: 'async', retryTable: ['50ms'] },
    script: [{ ...TRANSFER, value: { to: 'closed', amount: 7 } }],
    faults: [{ at: '400ms', kind: 'power-loss', target: 'n2', for: '5ms' }],
  });
  expect(withVerdict(result, 'violated')).toEqual([]);
  expect(getMetric(result, 'redeliveries')).toBe(1);
});

it('a broker resends the entries that its replica has lost', () => {
  expectOnlyBugToFail('messaging', 4, 'replica-gap-stays', {
    config: { mode: 'outbox', replicas: 1, replication: 'sync', flush: 'async' },
    script: [TRANSFER, { ...TRANSFER, at: '1s' }],
    faults: [
      {
        at: '0s',
        kind: 'message',
        type: 'Replicate',
        from: 'n2',
        to: 'n3',
        nth: 1,
        arrives: ['20ms', '450ms'],
      },
      { at: '400ms', kind: 'power-loss', target: 'n3', for: '5ms' },
    ],
  });
});

it('a heuristic rollback of a transaction that was never decided needs no alert', () => {
  const result = run('commit', 4, {
    config: { presume: 'commit', heuristic: 'rollback', heuristicTimeout: '250ms' },
    faults: [{ when: { mark: 'voting' }, kind: 'kill', target: 'n1', for: '1s' }],
  });
  expect(withVerdict(result, 'violated')).toEqual([]);
});

describe('a setting excuses only what it gives up', () => {
  function summarize(protocol: string, rest: object) {
    const result = run(protocol, 3, { script: [TRANSFER], duration: '1s', ...rest });
    return {
      excused: [...result.world.exemptions.reasons.keys()].sort(),
      violated: withVerdict(result, 'violated'),
    };
  }

  it('heuristic: the damage, but not the lack of a report', () => {
    const damage = {
      config: { heuristic: 'rollback', heuristicTimeout: '250ms' },
      script: [TRANSFER, { ...ORDER, at: '600ms', do: 'audit', value: ['x', 'y'] }],
      faults: [{ ...DROP, types: ['Decision'], to: 'n3' }],
    };
    expect(summarize('commit', damage)).toEqual({
      excused: ['conservation', 'isolation', 'linearizable', 'no-heuristic-damage'],
      violated: [],
    });
    expect(summarize('commit', { ...damage, bug: 'silent-heuristic' }).violated).toEqual([
      'heuristics-reported',
    ]);
  });

  it.each([
    [
      'messaging',
      { flush: 'async' },
      'no-loss',
      [{ when: { mark: 'half-stored' }, kind: 'power-loss', target: 'n2' }],
      'PullReply',
    ],
    [
      'notification',
      { publish: 'afterCommit' },
      'converges',
      [{ ...DROP, types: ['Publish'] }],
      'Call',
    ],
    [
      'notification',
      { storage: 'memory' },
      'converges',
      [
        { ...DROP, types: ['Call'] },
        { at: '300ms', kind: 'kill', target: 'n2' },
      ],
      'Call',
    ],
  ])(
    '%s with %j: a loss at that stage, but no other delay',
    (protocol, config, property, faults, later) => {
      expect(summarize(protocol, { config, faults })).toEqual({
        excused: [property],
        violated: [],
      });
      const overdue = summarize(protocol, {
        config,
        faults: [{ ...DROP, types: [later] }],
        liveness: '20ms',
      });
      expect(overdue.excused).toEqual([]);
      expect(overdue.violated).toHaveLength(1);
    },
  );

  it('globalLocks: false: the undo of an overwritten row', () => {
    expect(
      summarize('saga', {
        topology: { servers: 3, clients: 2 },
        config: { undo: 'image', globalLocks: false, timeout: '300ms' },
        script: [
          TRANSFER,
          { ...TRANSFER, at: '200ms', client: 'c2', value: { to: 'z', amount: 1 } },
        ],
        faults: [{ ...DROP, types: ['Action'], to: 'n3' }],
      }),
    ).toEqual({ excused: ['every-saga-ends', 'undo-finds-its-image'], violated: [] });
  });
});
