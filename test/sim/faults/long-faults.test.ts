import { describe, expect, it } from 'vitest';

import { configOption, defineProtocol } from '../../../src/protocols/index.ts';
import { compileScenario, PROTOCOLS, runScenario } from '../../../src/scenario/index.ts';

/** A user-defined protocol whose servers record how long each ping took. */
function createPinger(delaysUs: number[]) {
  return defineProtocol({
    name: 'pinger',
    config: { options: { lease: configOption.duration('1s', 'The length of a lease.') } },
    nodes: {
      createServer: ({ env }) => ({
        onStart: () => env.setTimer('ping', 100_000),
        onTimer() {
          env.send(1 - env.id, { type: 'Ping', sentUs: env.monotonicUs() });
          env.setTimer('ping', 100_000);
        },
        onMessage: (_from, { sentUs }) => delaysUs.push(env.monotonicUs() - sentUs),
      }),
      createClient: ({ complete }) => ({ perform: (_, token) => complete(token, { type: 'ok' }) }),
    },
    workload: { operations: ['noop'] },
  });
}

function measureDelaysUs(fault: string): number[] {
  const delaysUs = [];
  const text = `{ name: p, protocol: pinger, topology: { servers: 2, clients: 0 }, duration: 3s,
    network: { latency: 1ms }, faults: [{ at: 0s, for: 150ms, kind: late, from: n1, ${fault} }] }`;
  runScenario(compileScenario(text, 'p.yaml', { pinger: createPinger(delaysUs) }), { seed: '1' });
  return delaysUs;
}

describe('a late fault', () => {
  it('delivers a message after later ones, and after the fault has ended', () => {
    const delaysUs = measureDelaysUs('reorder: 100%, delay: 2s');
    expect(delaysUs.filter((us) => us > 1_000)).toEqual([2_001_000]);
    expect(delaysUs.indexOf(2_001_000)).toBeGreaterThan(30);
  });

  it('delivers a copy in addition to the message', () => {
    const { length } = measureDelaysUs('reorder: 100%, delay: 2s');
    expect(measureDelaysUs('duplicate: 100%, delay: 2s')).toHaveLength(length + 1);
  });

  it('leaves the excepted types alone', () => {
    expect(Math.max(...measureDelaysUs('reorder: 100%, delay: 2s, except: [Ping]'))).toBe(1_000);
  });
});

describe('a late fault with onRequest', () => {
  const run = (keys: string) => {
    const replies = [];
    const asker = defineProtocol({
      name: 'asker',
      nodes: {
        createServer: ({ env }) => ({
          onStart: () => env.id === 0 && env.setTimer('ask', 100_000),
          onTimer() {
            env.send(1, { type: 'Ask' });
            env.setTimer('ask', 100_000);
          },
          onMessage(from, { type, sentUs }) {
            if (type === 'Ask') env.send(from, { type: 'Reply', sentUs: env.monotonicUs() });
            else replies.push({ atUs: env.monotonicUs(), ageUs: env.monotonicUs() - sentUs });
          },
        }),
        createClient: () => ({ perform() {} }),
      },
      workload: { operations: ['noop'] },
    });
    const text = `{ name: a, protocol: asker, topology: { servers: 2, clients: 0 }, duration: 1s,
      network: { latency: 1ms }, faults: [{ at: 0s, kind: late, onRequest: true, ${keys} }] }`;
    runScenario(compileScenario(text, 'a.yaml', { asker }), { seed: '1' });
    return replies.filter(({ ageUs }) => ageUs > 1_000);
  };

  it('delivers an old reply between a request and its own reply', () => {
    const copies = run('duplicate: 100%, delay: 1s');
    expect(copies.length).toBeGreaterThan(5);
    expect(copies.filter(({ atUs }) => atUs % 100_000 >= 2_000)).toEqual([]);
  });

  it('drops a copy if its receiver does not ask within the delay', () => {
    expect(run('duplicate: 100%, delay: 50ms')).toEqual([]);
  });

  it('needs copies', () => {
    expect(() => run('reorder: 100%, delay: 1s')).toThrow('`duplicate`');
  });
});

function listLongFaults(text: string, protocols = PROTOCOLS) {
  const scenario = compileScenario(`name: p\n${text}`, 'p.yaml', protocols);
  return Array.from(
    { length: 60 },
    (_, seed) => runScenario(scenario, { seed: String(seed), untilEvent: 1 }).schedule,
  )
    .flat()
    .filter(({ id }) => /^long\d+$/.test(id));
}

describe('the default faults', () => {
  it('outlast the timeouts of a user-defined protocol, at servers and at clients', () => {
    const faults = listLongFaults(
      'protocol: pinger\nconfig: { lease: 20s }\nduration: 31s\nworkload: { mix: { noop: 1 } }\nfaults: default',
      { pinger: createPinger([]) },
    );
    const beyondLease = faults
      .filter(({ action, end }) => (action.delay?.maxUs ?? end.forUs) > 20_000_000)
      .map(({ action }) => `${action.kind} ${(action.target ?? action.from).kind}`);
    expect(beyondLease).toEqual(
      expect.arrayContaining([
        'late servers',
        'late clients',
        'pause random-clients',
        'isolate random-clients',
        'kill random-clients',
      ]),
    );
  });

  it('stay within the bounds of a lock only if the scenario assumes them', () => {
    const list = (assumes: string) =>
      listLongFaults(
        `protocol: zookeeper\nassumes: [no fault outlasts the run, ${assumes}]\nfaults: default`,
      ).map(({ action }) =>
        action.kind === 'late' ? `late except ${action.except}` : action.kind,
      );
    // Not product wording: the name of an assumption.
    expect(new Set(list('pauses are shorter than leases, messages arrive in time'))).toEqual(
      new Set(['late except ResourceWrite', 'isolate', 'kill']),
    );
    expect(new Set(list(''))).toEqual(new Set(['late except null', 'isolate', 'kill', 'pause']));
  });
});
