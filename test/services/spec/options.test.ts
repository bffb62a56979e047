import { afterAll, describe, expect, test } from 'vitest';

import { createCampaignTest } from '../../../src/services/testing/campaign-test.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { SimWorld } from '../../../src/services/testing/sim-world.ts';
import { hasServices } from '../../../src/scenario/compile/has-services.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { compileServicesFile } from '../../../src/services/define/service-file.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { simulate, type SimulateOptions } from '../../../src/services/define/simulate.ts';
import { http, rabbitmq, redis } from '../../../src/api/services.ts';
import type { NodeEnv } from '../../../src/sim/engine/env.ts';
import { matchMessage } from '../../message.ts';

// Servers load in the background, and must not outlive this file.
afterAll(waitForServices);

const entry = import.meta.filename;
const never = (): never => {
  throw new Error('nothing may run');
};
const simTest = createSimTest(never, never, {});
const campaign = createCampaignTest(never, never, {});

/** Creates two nodes, and records the times at which b receives a's message. */
function createPair() {
  const arrivalsUs: number[] = [];
  const nodes = {
    a: (env: NodeEnv) => ({
      onStart: () => {
        env.send(1, { type: 'Ping' });
      },
    }),
    b: (env: NodeEnv) => ({
      onMessage: () => {
        arrivalsUs.push(env.monotonicUs());
      },
    }),
  };
  return { nodes, arrivalsUs };
}

describe('the network setting', () => {
  test.each<[NonNullable<SimulateOptions['network']>, number[]]>([
    [{ latency: '5ms' }, [5000]],
    [{ loss: '100%' }, []],
    [{ latency: '5ms', links: [{ from: 'a', to: 'b', latency: '70ms' }] }, [70_000]],
  ])('%j has the same effect in simulate() and simTest()', async (network, expected) => {
    const direct = createPair();
    simulate({ seed: '1', nodes: direct.nodes, duration: '1s', network });
    expect(direct.arrivalsUs).toEqual(expected);

    const { nodes, arrivalsUs } = createPair();
    const bodies: (() => Promise<void>)[] = [];
    createSimTest((_, body) => bodies.push(body), never, {})(
      'pair',
      { nodes, seed: 1, network },
      async (sim) => {
        arrivalsUs.length = 0;
        await sim.run('1s');
      },
    );
    await bodies[0]!();
    expect(arrivalsUs).toEqual(expected);
  });

  test.each([
    [{ network: { los: '1%' } }, matchMessage('network.los', '"loss"')],
    [{ network: { latency: 5 } }, /network\.latency: expected a latency/],
    [{ network: { loss: 0.1 } }, /network\.loss: expected a percentage/],
    [{ network: { lossPpm: 1 } }, /unknown key "lossPpm"/],
    [{ network: { latency: { kind: 'constant', us: 5 } } }, /network\.latency/],
    [{ faults: [{ id: 'f', start: { atUs: 0 }, end: null, action: {} }] }, /unknown key "action"/],
    [{ healUs: 1 }, /unknown key "healUs"/],
    [{ watched: {} }, /unknown key "watched"/],
    [{ network: { links: [{ from: 'a', to: 'c' }] } }, /unknown node "c"/],
    [{ network: 'slow' }, /network: expected a mapping/],
    [{ disk: { synk: '1ms' } }, /did you mean "sync"/],
    [{ capacity: { a: { service: '2ms' } } }, /capacity\.a: unknown key "a"\s+fix: .*nodes/],
    [{ ties: 'random' }, matchMessage('ties', 'fifo', 'shuffled')],
  ])('%j is rejected before the run', (settings, message) => {
    const { nodes } = createPair();
    expect(() => simulate({ seed: '1', nodes, duration: '1us', ...(settings as object) })).toThrow(
      message,
    );
    expect(() => {
      simTest('pair', { nodes, ...(settings as object) }, never);
    }).toThrow(message);
  });
});

describe('an option that would be ignored is rejected by name', () => {
  const define = (options: object) => () => simulation({ name: 'shop', ...options });
  const withEnv = (env: object) => define({ services: { api: { entry, env } } });

  test.each<[string, () => unknown]>([
    ['unknown key "durration"\n    fix: did you mean "duration"', define({ durration: '1s' })],
    [
      'services.api: unknown option "replica"',
      define({ services: { api: { entry, replica: 2 } } }),
    ],
    ['clients: unknown option "cont"', define({ clients: { entry, cont: 2 } })],
    ['3 clients have nothing to run', define({ clients: 3 })],
    ['both define the clients', define({ clients: { entry }, client: never })],
    ['at most 512 clients', define({ clients: 1e9, client: never })],
    [
      'bugs.lazy.nodes: unknown option "b"',
      define({ nodes: { a: never }, bugs: { lazy: { nodes: { b: never } } } }),
    ],
    ['flag --expose-gc is not simulated', withEnv({ NODE_OPTIONS: '--no-warnings --expose-gc' })],
    ['flag --unhandled-rejections', withEnv({ NODE_OPTIONS: '--unhandled-rejections=warn' })],
    ['TZ="Asia/Tokio"', withEnv({ TZ: 'Asia/Tokio' })],
    ['NODE_PATH="/src" is not simulated', withEnv({ NODE_PATH: '/src' })],
    [
      'simTest(): sometimes: "sometimes" is not supported here',
      () => {
        simTest('a', { sometimes: {} } as object, never);
      },
    ],
    [
      'simTest(): durationUs: unknown key',
      () => {
        simTest('a', { durationUs: 1 } as object, never);
      },
    ],
    [
      'campaign(): unknown option "seed"',
      () => {
        campaign('a', 'showcase', { seed: 1 } as object);
      },
    ],
    [
      'sim.when(): unknown option "form"',
      () => new SimWorld('1', never).when({ message: 'Ping', form: 'a' } as never),
    ],
    ['redis(): unknown option "persistance"', () => redis({ persistance: 'always' } as object)],
    ['persistence: expected one of', () => redis({ persistence: 'aof' } as object)],
    ['rabbitmq() is a single server', () => rabbitmq({ members: 3 } as object)],
    ['errorRate: expected a number from 0 to 1', () => http({}, { errorRate: 10 })],
    ['"errorRate" is not a route', () => http({ errorRate: 0.1 } as never)],
    ['GET /: unknown option "json"', () => http({ 'GET /': { json: {} } as object })],
  ])('%s', (message, action) => {
    expect(action).toThrow(message);
  });
});

describe('a services file', () => {
  const read = (keys: object) =>
    compileServicesFile(
      JSON.stringify({ name: 'shop', services: { web: { entry } }, ...keys }),
      'shop.yaml',
    );
  const kill = { kind: 'kill', target: 'web', at: '1s', for: '1s' };

  test('may leave out the id of a fault', () => {
    const { faults = [] } = read({ faults: [kill, { ...kill, id: 'f1' }, kill] }).scenario;
    expect(faults.map(({ id }) => id)).toEqual(['f2', 'f1', 'f3']);
  });

  test.each([
    [{ faults: [{ target: 'web', at: '1s' }] }, 'faults[0].kind: missing'],
    [{ clients: { entry, count: 1e9 } }, matchMessage('clients.count', 512)],
    [{ services: { web: { entry, replicas: 1e9 } } }, matchMessage('services.web.replicas', 64)],
    [{ services: { db: { etcd: { members: 1e9 } } } }, 'services: expected 1 to 64 services'],
    [{ services: { db: { kafka: { partitions: 1e9 } } } }, 'at most 10000 partitions'],
    [
      { services: { web: { entry, env: { NODE_OPTIONS: '--loader=./a.js' } } } },
      'services.web.env.NODE_OPTIONS: the Node.js flag --loader',
    ],
  ])('bad file %# is rejected in the terms of the file', (keys, message) => {
    expect(() => read(keys)).toThrow(message);
  });

  test('is recognised in JSON, and a protocol with services in its config is not', () => {
    expect(hasServices('{"name":"shop","services":{}}')).toBe(true);
    expect(hasServices('protocol: tiers\nconfig:\n  services: 3\n')).toBe(false);
  });
});
