// Each key of a scenario changes the run or its verdicts, or causes a warning or an error.

import { describe, expect, test } from 'vitest';

import { compileSource } from '../../../src/scenario/compile/compile.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenarioAsync } from '../../../src/scenario/runner/run.ts';
import { listKeysAt } from '../../../src/scenario/spec/schema-keys.ts';
import type { NodeEnv } from '../../../src/sim/engine/env.ts';
import { isMapping, ScenarioError } from '../../../src/util/index.ts';
import { toy } from '../../scenario/toy-protocol.ts';

/** Sends the time and what it found on its disk to all nodes, and keeps appending to its file. */
function createGossiper(env: NodeEnv) {
  const recovered = JSON.stringify(env.disk.read('log'));
  const tick = () => {
    env.disk.append('log', 1);
    const message = { type: 'Tick', nowUs: env.wallUs(), recovered };
    for (let to = 0; to < env.nodeCount; to += 1) env.send(to, message);
    env.setTimer('tick', 20_000);
  };
  const onStart = () => {
    tick();
    env.disk.sync(1);
  };
  return { onStart, onTimer: tick, onMessage: () => undefined };
}

const ofNodes = simulation({
  name: 'nodes',
  nodes: { n: [createGossiper, 3], client: [createGossiper, 2] },
  clients: ['client'],
  eventually: { early: (sim) => sim.nowUs > 615_000, late: (sim) => sim.nowUs > 625_000 },
});
const own = {
  ...toy,
  name: 'own',
  operations: ['write'],
  model: null,
  createServer: (context: Parameters<typeof toy.createServer>[0]) => {
    const server = toy.createServer(context);
    const onMessage: typeof server.onMessage = (from, message) =>
      message.type === 'Tick' ? undefined : server.onMessage!(from, message);
    return { ...createGossiper(context.env), onMessage };
  },
};
const protocols = {
  raft: PROTOCOLS['raft']!,
  own,
  nodes: ofNodes.protocol,
};
const load = {
  topology: { servers: 3, clients: ['client1', 'client2'] },
  workload: { mix: { write: 1 } },
};
const SUBJECTS = {
  'a built-in protocol': { protocol: 'raft', ...load },
  'a protocol without reads': { protocol: 'own', ...load },
  nodes: ofNodes.scenario,
};

/** These describe the scenario, or concern its file, its summary or a campaign. They are not part of a run. */
const OUTSIDE_A_RUN = [
  'name',
  'title',
  'claim',
  'source',
  'baseline',
  'tags',
  'pinned',
  'origin',
  'skippedRoutes',
  'requiredMarks',
  'protocol',
  'protocolFile',
];
/** It needs a violation: see test/services/define/stop-rule.long.test.ts. */
const AFTER_A_VIOLATION = ['runToEnd'];
const SECTIONS = ['topology', 'network', 'disk', 'liveness', 'nemesis', 'workload', 'require'];

const outage = {
  disk: { sync: '40ms' },
  faults: [{ at: '400ms', kind: 'power-loss', target: 'servers', for: '20ms' }],
};
const profile = { nemesis: { profile: 'crashes', gap: ['50ms', '100ms'], for: ['20ms', '50ms'] } };

/** For each key, a value, and the other settings that it needs. */
const KEYS: Record<string, [value: unknown, context?: object]> = {
  seed: ['other'],
  edited: [true, { properties: { 'no-exceptions': 'violated' } }],
  suiteLevel: ['causal'],
  bug: ['half-is-enough'],
  config: [{ preVote: true }],
  'topology.servers': [5],
  'topology.clients': [4],
  'network.latency': ['20ms'],
  'network.loss': ['10%'],
  'network.burst': [{ enter: '10%', exit: '50%', loss: '90%' }],
  'network.duplicate': ['20%'],
  'network.reorder': ['20%'],
  'network.reorderBy': ['50ms', { network: { reorder: '20%' } }],
  'network.fifo': [true, { network: { latency: ['1ms', '50ms'] } }],
  'network.bytesPerSecond': [50_000],
  'network.queueBytes': [100, { network: { bytesPerSecond: 1_000 } }],
  'network.regions': [
    { west: ['n1'], east: ['n2', 'n3'] },
    { faults: [{ at: '10ms', kind: 'isolate', target: 'west' }] },
  ],
  'network.links': [[{ from: 'client1', to: 'n1', latency: '30ms' }]],
  'disk.sync': ['30ms'],
  'disk.unsynced': ['none', outage],
  'disk.torn': ['100%', outage],
  'disk.tornAt': ['sector', { ...outage, disk: { ...outage.disk, torn: '100%' } }],
  capacity: [{ service: '1ms' }],
  startDate: ['2030-01-01'],
  clocks: [{ n1: { offset: '1s', driftPpm: 100_000 } }],
  ties: ['shuffled', { network: { latency: '1ms' } }],
  duration: ['900ms'],
  'liveness.within': ['1ms'],
  'liveness.extend': [true, { liveness: { within: '20ms' } }],
  'liveness.check': ['reads'],
  'liveness.maxMessageChain': [
    1_000_000,
    { network: { latency: '100us' }, config: { retryBackoff: '0ms' } },
  ],
  'liveness.heal': [['n1', 'n2'], { faults: [{ at: '10ms', kind: 'kill', target: 'n3' }] }],
  'liveness.left': [{ n3: 'down' }, { liveness: { heal: ['n1', 'n2'] } }],
  'liveness.duringFaults': [true],
  idle: ['200ms'],
  maxEvents: [50],
  faults: [outage.faults],
  checks: [{ 'works-without-faults': true }],
  acceptedDifferences: [['POST / with POST /']],
  experiment: [
    {
      check: 'requests-linearizable',
      requests: [
        { route: 'GET /absent', nth: 1 },
        { route: 'GET /absent', nth: 1 },
      ],
    },
  ],
  'nemesis.profile': ['partitions', profile],
  'nemesis.weights': [{ 'isolate-one': 5 }, profile],
  'nemesis.gap': [['200ms', '300ms'], profile],
  'nemesis.for': [['60ms', '80ms'], profile],
  'nemesis.aimed': ['100%', profile],
  'nemesis.from': ['300ms', profile],
  'nemesis.until': ['300ms', profile],
  'workload.operations': [1],
  'workload.minSuccesses': [1_000],
  'workload.spareClients': [1],
  'workload.spareKeys': [2, { workload: { spareClients: 1 } }],
  'workload.mix': [{ read: 1 }],
  'workload.keys': [3],
  'workload.keyNames': [['cart']],
  'workload.skew': [3, { workload: { keys: 3 } }],
  'workload.deletedKeys': [1],
  'workload.values': [2],
  'workload.think': [['50ms', '60ms']],
  'workload.arrivals': [{ perSecond: 20 }],
  'workload.from': ['100ms'],
  script: [[{ at: '500ms', client: 'client1', do: 'write', value: 0 }]],
  'require.okDuringFaults': [['write']],
  'require.outcomes': [{ op1: 'fail' }],
  'require.events': [[{ mark: 'leader', times: 99 }]],
  'require.states': [{ n1: 'asleep' }],
  'require.metrics': [{ messages: { atMost: 0 } }],
  'require.figures': [{ messages: { atMost: 0 } }],
  properties: [{ sequential: 'violated' }],
  assumes: [['servers do not crash'], profile],
};

function merge(base: unknown, change: unknown): unknown {
  if (!isMapping(base) || !isMapping(change)) return change;
  const entries = Object.entries(change).map(([key, value]) => [key, merge(base[key], value)]);
  return { ...base, ...Object.fromEntries(entries) };
}

/** Returns what a user can see of a run, or the paths of the errors. */
async function observe(document: unknown, seed: string) {
  try {
    const { scenario } = compileSource(
      { seed, ...(document as object) },
      'keys.yaml',
      protocols as never,
    );
    const { hash, properties, notes } = (await runScenarioAsync(
      scenario,
      { seed: scenario.defaultSeed },
      () => true,
    ))!;
    const verdicts = properties.map(({ name, verdict, declared }) => [name, verdict, declared]);
    const warnings = scenario.warnings!.map(({ path }) => path);
    return { seen: JSON.stringify([hash, verdicts, notes, warnings]), errors: [] };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { seen: '', errors: error.problems.map(({ path }) => path) };
  }
}

const controls = new Map<string, string>();

/** Many keys are compared with the same run without them. */
async function observeControl(document: unknown, seed: string): Promise<string> {
  const key = JSON.stringify([document, seed]);
  if (!controls.has(key)) controls.set(key, (await observe(document, seed)).seen);
  return controls.get(key)!;
}

test('the table has every key of the schema', () => {
  const keys = listKeysAt([]).flatMap((key) =>
    SECTIONS.includes(key) ? listKeysAt([key]).map((inner) => `${key}.${inner}`) : [key],
  );
  expect([...Object.keys(KEYS), ...OUTSIDE_A_RUN, ...AFTER_A_VIOLATION]).toEqual(
    expect.arrayContaining(keys),
  );
  expect(keys).toContain('liveness.within');
});

describe.each(Object.entries(SUBJECTS))('%s', (_name, subject) => {
  test.each(Object.keys(KEYS))('%s has an effect, a warning or an error', async (key) => {
    const [value, context = {}] = KEYS[key]!;
    const path = key.split('.');
    const without = merge({ ...subject, duration: '600ms' }, context);
    const changed = merge(
      without,
      path.reduceRight((inner, name) => ({ [name]: inner }), value),
    );
    let isNoticed = false;
    // Whether a setting such as `disk.torn` comes into play depends on the seed.
    for (let seed = 1; seed <= 8 && !isNoticed; seed += 1) {
      const { seen, errors } = await observe(changed, String(seed));
      isNoticed =
        errors.length > 0
          ? errors.some((error) => error.startsWith(path[0]!))
          : seen !== (await observeControl(without, String(seed)));
    }
    expect(isNoticed).toBe(true);
  });
});
