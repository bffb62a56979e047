import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import { describe, expect, test } from 'vitest';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { compileServicesFile } from '../../../src/services/define/service-file.ts';
import { runScenarioAsync } from '../../../src/scenario/runner/run.ts';
import { simulate, simulateAsync } from '../../../src/services/define/simulate.ts';
import {
  simulation,
  type SimulationModule,
} from '../../../src/services/define/define-simulation.ts';
import type { Rules } from '../../../src/scenario/spec/rules.ts';
import { ScenarioError } from '../../../src/util/yaml/scenario-error.ts';
import { createServiceNodes } from '../../../src/services/define/services.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import type { SimulationSpec } from '../../../src/scenario/spec/simulation-spec.ts';
import { prepareChange } from '../../../src/scenario/spec/split-faults.ts';
import type { NodeEnv, NodeProgram } from '../../../src/sim/engine/env.ts';
import { createSimTest, type SimTestOptions } from '../../../src/services/testing/sim-test.ts';
import type { SimWorld } from '../../../src/services/testing/sim-world.ts';
import { matchMessage, type Message } from '../../message.ts';

// A services file can only name programs, so every entry point runs these.
const entry = fileURLToPath(new URL('ping-service.mjs', import.meta.url));
const services = { a: { entry, env: { PEER: 'b' } }, b: { entry, env: { PEER: 'a' } } };

async function runSimulation(
  { scenario, protocol }: SimulationModule,
  document: object = scenario,
) {
  const compiled = compileScenario(stringify(document), 'pair.yaml', { pair: protocol });
  await waitForServices();
  return (await runScenarioAsync(compiled, { seed: compiled.defaultSeed }, () => true))!.hash;
}

/** Declares a test, and returns the function that runs it. */
function declare(options: SimTestOptions, body: (sim: SimWorld) => Promise<unknown>) {
  let run = (): Promise<void> => Promise.reject(new Error('not registered'));
  const simTest = createSimTest(
    (_name, registered) => (run = registered),
    ({ error, explained }) => `${error.message}; replayed: ${typeof explained !== 'string'}`,
    {},
  );
  simTest('pair', { seeds: 1, freshSeeds: 0, shrink: false, ...options }, async (sim) => {
    await body(sim);
  });
  return run;
}

/** Each function validates the spec synchronously, except the first, and resolves to the hash. */
const ENTRY_POINTS: Readonly<Record<string, (spec: SimulationSpec) => Promise<string>>> = {
  'scenario file': (spec) => {
    const head = {
      name: 'pair',
      title: 'pair',
      protocol: 'pair',
      topology: { servers: ['a', 'b'] },
    };
    return runSimulation(simulation({ name: 'pair', services }), { ...head, ...spec });
  },
  'services file': (spec) =>
    runSimulation(compileServicesFile(stringify({ name: 'pair', services, ...spec }), 'pair.yaml')),
  'simulation()': (spec) => runSimulation(simulation({ name: 'pair', services, ...spec })),
  'simulate()': async (spec) => {
    const { nodes } = createServiceNodes({ services });
    await waitForServices();
    return (await simulateAsync({ nodes, ...spec })).hash;
  },
  'simTest()': async (spec) => {
    let hash = '';
    // The test has no clients and therefore fails as vacuous, after its run.
    const run = declare({ services, ...spec }, async (sim) => ({ hash } = await sim.run()));
    await run().catch(() => undefined);
    return hash;
  },
};

const BASE = { duration: '1s', liveness: '1s' };
const kill = { at: '300ms', kind: 'kill', target: 'a', for: '100ms' } as const;
// These faults are over well before the heal. Otherwise the checks of services, which simulate()
// does not have, would prolong the liveness phase until the services listen again.
const brief: [string, string] = ['50ms', '100ms'];
const profile = { profile: 'crashes', gap: brief, for: brief, until: '300ms' };

async function runEverywhere(spec: SimulationSpec): Promise<Record<string, string>> {
  const hashes: Record<string, string> = {};
  for (const [name, run] of Object.entries(ENTRY_POINTS))
    hashes[name] = await run({ ...BASE, ...spec });
  return hashes;
}

describe('a spec gives the same run at every entry point', () => {
  test.each<SimulationSpec>([
    {
      seed: '7',
      duration: '600ms',
      idle: '200ms',
      network: { latency: '5ms', loss: '10%', links: [{ from: 'a', to: 'b', latency: '9ms' }] },
      disk: { sync: '20ms' },
      clocks: { a: { offset: '-2s', driftPpm: 50_000 } },
      ties: 'shuffled',
    },
    { maxEvents: 20 },
    { faults: profile },
  ])('%j', async (spec) => {
    const hashes = await runEverywhere(spec);
    const expected = hashes['scenario file'];
    expect(hashes).toEqual(Object.fromEntries(Object.keys(hashes).map((name) => [name, expected])));
    expect(await ENTRY_POINTS['simulation()']!(BASE)).not.toBe(expected);
  });

  test.each<[SimulationSpec, SimulationSpec]>([
    [{ nemesis: profile, faults: [kill] }, { faults: { ...profile, scheduled: [kill] } }],
  ])('%j means %j', async (one, other) => {
    const expected = await ENTRY_POINTS['simulation()']!({ ...BASE, ...other });
    expect(new Set(Object.values(await runEverywhere(one)))).toEqual(new Set([expected]));
  });

  test('the profile default suits the code under test', async () => {
    const { 'simulate()': ofNodes, ...ofServices } = await runEverywhere({ faults: 'default' });
    const run = (faults: string) => ENTRY_POINTS['simulation()']!({ ...BASE, faults });
    expect(new Set(Object.values(ofServices))).toEqual(new Set([await run('services')]));
    expect(ofNodes).toBe(await run('nodes'));
  });
});

describe('an invalid spec gets the same error at every entry point', () => {
  test.each<[object, string]>([
    [{ netwrok: {} }, 'netwrok'],
    [{ duration: 5 }, 'duration'],
    [{ network: { los: '1%' } }, 'network.los'],
    [{ network: { loss: 5 } }, 'network.loss'],
    [{ network: { latency: ['9ms', '1ms'] } }, 'network.latency'],
    [{ network: { links: [{ from: 'a', to: 'c' }] } }, 'network.links[0].to'],
    [{ disk: { sync: 'fast' } }, 'disk.sync'],
    [{ clocks: { c: { offset: '1s' } } }, 'clocks.c'],
    [{ ties: 'random' }, 'ties'],
    [{ liveness: { within: 5 } }, 'liveness.within'],
    [{ faults: 'defualt' }, 'faults'],
    [{ faults: 7 }, 'faults'],
    [{ faults: { wieghts: {} } }, 'faults.wieghts'],
    [{ faults: { weights: { 'kill-one': 0 } } }, 'faults.weights'],
    [{ faults: [{ at: '1ms' }] }, 'faults[0].kind'],
    [{ faults: [{ ...kill, target: 'c' }] }, 'faults[0].target'],
    [{ faults: [{ ...kill, at: '2s' }] }, 'faults[0].at'],
    [{ faults: { scheduled: [{ ...kill, target: 'c' }] } }, 'faults.scheduled[0].target'],
    [{ faults: 'default', nemesis: 'default' }, 'nemesis'],
  ])('%j', async (spec, path) => {
    const reports: Record<string, unknown> = {};
    for (const [name, run] of Object.entries(ENTRY_POINTS)) {
      const error: unknown = await (async () => run({ ...BASE, ...spec }))().catch(
        (thrown: unknown) => thrown,
      );
      expect(error, name).toBeInstanceOf(ScenarioError);
      reports[name] = (error as ScenarioError).problems.map((problem) => ({
        ...problem,
        line: 0,
        column: 0,
      }));
    }
    const expected = reports['scenario file'];
    expect(expected).toMatchObject([{ path }]);
    for (const [name, report] of Object.entries(reports)) expect(report, name).toEqual(expected);
  });
});

/** Becomes ready 1.5 s after it starts. */
class Late implements NodeProgram {
  isReady = false;
  readonly #env: NodeEnv;

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  onStart(): void {
    this.#env.setTimer('ready', 1_500_000);
  }

  onTimer(): void {
    this.isReady = true;
  }
}

const nodes = { n: [Late, 2] } as const;
const ready: Rules = { ready: (sim) => sim.nodes<Late>('n').every(({ isReady }) => isReady) };

describe('rules', () => {
  test.each<[SimulationSpec & { always?: Rules; eventually?: Rules }, boolean]>([
    [{ always: ready }, false],
    [{ always: () => ({ early: (sim) => sim.nowUs <= 1_000_000 }) }, true],
    [{ eventually: ready }, true],
    [{ eventually: ready, liveness: '100ms' }, false],
  ])('%j holds in simulate() and simTest(): %s', async (rules, holds) => {
    const options = { nodes, duration: '1s', ...rules };
    expect(simulate(options).broken?.name).toBe(holds ? undefined : 'ready');
    const outcome = await declare(options, (sim) => sim.run())().then(() => 'passed', String);
    expect(outcome).toMatch(holds ? 'passed' : /ready.*replayed: true/);
  });

  test('sim.eventually() extends the run until the rule holds', async () => {
    let endUs = 0;
    await declare({ nodes }, async (sim) => {
      sim.eventually('ready', () => sim.nodes<Late>('n').every(({ isReady }) => isReady));
      endUs = (await sim.run('1s')).virtualUs;
    })();
    expect(endUs).toBeGreaterThanOrEqual(1_500_000);
  });
});

describe('simTest()', () => {
  const killFirst = { ...kill, target: 'n1' };

  test('combines the faults of its options with those of its body', async () => {
    const run = declare({ nodes, faults: [killFirst] }, async (sim) => {
      sim.at('100ms').kill('n2', '100ms');
      const { faults } = await sim.run('1s');
      throw new Error(
        faults
          .map(({ id, targets }) => `${id} ${targets.join()}`)
          .sort()
          .join(),
      );
    });
    await expect(run()).rejects.toThrow('f1 n1,f2 n2; replayed: true');
  });

  test('fails if a scheduled fault has no effect in any seed', async () => {
    const idle = { ...killFirst, kind: 'isolate' } as const;
    const run = (fault: object) =>
      declare({ nodes, faults: [{ ...idle, ...fault }] }, (sim) => sim.run())();
    await expect(run({})).rejects.toThrow(/NOT EXERCISED.*f1/);
    await expect(run({ mayMiss: true })).resolves.toBeUndefined();
  });

  test.each<[SimulationSpec, RegExp | Message]>([
    [{ duration: '2s' }, matchMessage('duration', 'sim.run')],
    [{ faults: [{ ...killFirst, at: '3s' }] }, /faults\[0\]\.at: never happens/],
    [{ maxEvents: 1 }, /INCONCLUSIVE/],
  ])("fails for %j and sim.run('1s')", async (spec, message) => {
    await expect(declare({ nodes, ...spec }, (sim) => sim.run('1s'))()).rejects.toThrow(message);
  });
});

describe('simulate()', () => {
  test('notes the settings that had no effect', () => {
    const faults = [{ ...kill, kind: 'isolate', target: 'n1' } as const];
    const { notes } = simulate({ nodes, network: { reorderBy: '1ms' }, faults });
    expect(notes.map(({ kind }) => kind)).toEqual(['ignored-setting', 'faults-took-effect']);
  });
});

test.each<[Record<string, unknown>, string, unknown, object, string]>([
  [{ nemesis: 'crashes' }, 'faults', 'default', {}, 'faults'],
  [{ nemesis: 'crashes' }, 'faults', [], { nemesis: 'crashes' }, 'faults'],
  [{ nemesis: 'auto' }, 'faults', [], {}, 'faults'],
  [{ faults: 'crashes' }, 'nemesis', 'default', { nemesis: 'crashes' }, 'nemesis'],
  [{ faults: 'crashes' }, 'faults.from', '1s', { faults: { profile: 'crashes' } }, 'faults.from'],
  [{ nemesis: {} }, 'faults.from', '1s', { nemesis: {} }, 'nemesis.from'],
  [
    { faults: [{ id: 'gap' }] },
    'faults.gap.at',
    '1s',
    { faults: [{ id: 'gap' }] },
    'faults.gap.at',
  ],
])('in %j, --set %s=%j reaches the right key', (document, key, value, prepared, target) => {
  expect(prepareChange(document, key.split('.'), value).join('.')).toBe(target);
  expect(document).toEqual(prepared);
});
