import { describe, expect, it } from 'vitest';

import { defineProtocol } from '../../../src/protocols/index.ts';
import { runScenario } from '../../../src/scenario/index.ts';
import { compileDocument, readSubject } from '../../../src/search/documents/document.ts';
import { drawRandomSuiteRun, readSuite } from '../../support/suite-runs.ts';
import { createViolation, listVerdicts } from './scripted-store.ts';

const HEAL_US = 100_000;
const BOUND_US = 200_000;

function run(definition, keys = {}, options = {}) {
  const scenario = {
    name: 'test',
    protocol: 'test',
    topology: { servers: 2, clients: 0 },
    duration: '100ms',
    liveness: '200ms',
    faults: [],
    ...keys,
  };
  const protocols = { test: defineProtocol({ name: 'test', ...definition }) };
  const subject = readSubject(JSON.stringify(scenario), 'test.yaml', protocols);
  return runScenario(compileDocument(subject), { seed: '1', ...options });
}

/** The first server must tell the second, and tries that at these times after the heal. */
function tell(timesUs: readonly number[], loss: string, options = {}) {
  const definition = {
    checks: { invariants: [{ name: 'told', statement: 'told', source: 'test' }] },
    workload: { operations: ['ping'] },
    monitor: { create: () => ({ isTold: false }) },
    liveness: { listPending: ({ isTold }) => (isTold ? [] : [createViolation('told')]) },
    nodes: {
      createServer: ({ env, monitor }) => ({
        onStart() {
          if (env.id === 0) for (const us of timesUs) env.setTimer(`at ${us}`, HEAL_US + us);
        },
        onTimer: () => env.send(1, { type: 'news' }),
        onMessage: () => (monitor.isTold = true),
      }),
      createClient: () => ({}),
    },
  };
  return run(definition, { network: { latency: '1ms', loss } }, options);
}

describe('with background loss', () => {
  const RETRIES = [1_000, 150_000, 300_000];

  it('passes a system whose retry comes after the bound', () => {
    const result = tell(RETRIES, '99.9%');
    expect(listVerdicts(result).told).toBe('holds');
    expect(result.messages.lost).toBe(2);
  });

  it('fails a system that does not retry, although it passes without loss', () => {
    expect(listVerdicts(tell([1_000], '99.9%')).told).toBe('violated');
    expect(listVerdicts(tell([1_000], '0%')).told).toBe('holds');
  });

  it('fails a system that is too slow without loss too, at the time of the miss', () => {
    const { properties, world } = tell([300_000], '1%');
    const told = properties.find(({ name }) => name === 'told')!;
    expect(world.monitor).toEqual({ isTold: true });
    expect(told.verdict).toBe('violated');
    expect(told.reasons!.map(({ kind }) => kind)).toContain('confirmed');
    const upToMiss = tell([300_000], '1%', { untilEvent: told.event });
    expect(upToMiss.virtualUs).toBe(HEAL_US + BOUND_US);
  });

  it('keeps a dead link dead', () => {
    const result = tell(RETRIES, '100%');
    expect([listVerdicts(result).told, result.virtualUs]).toEqual(['violated', HEAL_US + BOUND_US]);
  });
});

/** Sixteen clients read once the faults end. After 30 ms, they give up or ask again. */
function runReaders(createServer, keys = {}, workload = {}, asksAgain = false) {
  const definition = {
    workload: { operations: ['read', 'write'], ...workload },
    nodes: {
      createServer,
      createClient: ({ env, complete }) => ({
        perform(_request, token) {
          this.token = token;
          env.send(0, { type: 'read', token });
          env.setTimer('timeout', 30_000);
        },
        onMessage(_from, { token }) {
          if (token !== this.token) return;
          env.cancelTimer('timeout');
          this.token = null;
          complete(token, { type: 'ok', value: null });
        },
        onTimer() {
          if (asksAgain) this.perform(null, this.token);
          else complete(this.token, { type: 'fail', error: 'timeout' });
        },
      }),
    },
  };
  const topology = { servers: 1, clients: 16 };
  const script = [{ at: '1ms', client: 'c1', do: 'read' }];
  return run(definition, { topology, network: { latency: '1ms' }, script, ...keys });
}

const read = (createServer, keys = {}) => listVerdicts(runReaders(createServer, keys)).liveness;

describe('with many final reads', () => {
  const respond = ({ env }) => ({
    onMessage: (client, { token }) => env.send(client, { type: 'value', token }),
  });
  const takes = (service: string) => ({ capacity: { slots: 1, queue: 1000, service } });

  it('passes a server that they overload', () => {
    expect(read(respond, takes('8ms'))).toBe('holds');
  });

  it('passes a server that needs longer than the bound for all of them', () => {
    expect(read(respond, takes('13ms'))).toBe('holds');
  });

  it('passes a server that still works off their retries at the final writes', () => {
    const writes = { createFinalWrite: ({ generate }) => generate(['write']) };
    const keys = {
      topology: { servers: 1, clients: 12 },
      liveness: { within: '200ms', check: 'full' },
    };
    const { world, properties } = runReaders(respond, { ...takes('13ms'), ...keys }, writes, true);
    expect(world.missedBound.violations).toMatchObject([{ anomaly: { kind: 'no new write' } }]);
    expect(listVerdicts({ properties }).liveness).toBe('holds');
  });

  it('fails a busy server that cannot serve two readers either', () => {
    expect(read(respond, takes('40ms'))).toBe('violated');
  });

  it('fails a lock that wakes no waiter, although it could serve them one by one', () => {
    const forgetsWaiters = ({ env }) => ({
      freeUs: 0,
      onMessage(client, { token }) {
        if (env.monotonicUs() < this.freeUs) return;
        this.freeUs = env.monotonicUs() + 1_000;
        env.send(client, { type: 'value', token });
      },
    });
    expect(read(forgetsWaiters)).toBe('violated');
  });
});

it.each([
  ['2pc', 579],
  ['leaderless', 41593],
  ['leaderless', 70001271],
])('passes the suite %s at seed %d, which misses a bound by bad luck', (name, seed) => {
  const drawn = drawRandomSuiteRun(readSuite(name), seed);
  const { properties, world } = runScenario(compileDocument(drawn), { seed: drawn.seed });
  expect(world.missedBound).not.toBeNull();
  expect(properties.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
});

it('the final reads do not wait for the stalled disk of a server that is not healed', () => {
  const scenario = {
    protocol: 'zookeeper',
    topology: { servers: ['n2', 'n3', 'n4', 'n5'], clients: 4 },
    config: {
      lock: 'semaphore',
      permits: 1,
      electionTimeout: ['200ms', '400ms'],
      heartbeat: '60ms',
      syncLimit: 1,
      snapshotEvery: 10,
      weakEnsemble: true,
    },
    network: { latency: ['1ms', '40ms'], loss: '5%', duplicate: '10%', reorder: '5%' },
    disk: { sync: '500us', unsynced: 'subset', torn: '50%' },
    duration: '6s',
    liveness: { extend: true, heal: ['n2', 'n3', 'n5'], within: '47s', left: {} },
    script: [
      { at: '7.975ms', client: 'c3', do: 'increment', key: 'z' },
      { at: '12.424ms', client: 'c2', do: 'increment', key: 'a' },
      { at: '14.812ms', client: 'c1', do: 'increment', key: 'x' },
    ],
    faults: [{ kind: 'stalled-disk', target: 'n4', at: '5.464683s' }],
  };
  const subject = readSubject(JSON.stringify(scenario), 'test.yaml');
  const result = runScenario(compileDocument(subject), { seed: '500070' });
  expect(result.world.missedBound?.relief.limitsReaders).toBe(true);
  expect(listVerdicts(result).liveness).toBe('holds');
});

it('healing a quorum ends a cut between the clients and a leader outside it', () => {
  const scenario = {
    protocol: 'raft',
    topology: { servers: 3, clients: 2 },
    duration: '3s',
    liveness: { within: '9s', heal: ['n2', 'n3'] },
    workload: { mix: { read: 1, write: 1 } },
    faults: [
      { kind: 'fire-timer', target: 'n1', timer: 'election', at: '1ms' },
      { kind: 'one-way', from: 'clients', to: 'n1', at: '2s' },
    ],
  };
  const subject = readSubject(JSON.stringify(scenario), 'test.yaml');
  const result = runScenario(compileDocument(subject), { seed: '1' });
  expect(result.world.roles.roleOf(0)).toBe('leader');
  expect(listVerdicts(result).liveness).toBe('holds');
});
