import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { describe, expect, it, onTestFinished } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { defineProtocol } from '../../../src/protocols/kit/define-protocol.ts';
import { compileScenario, compileSource } from '../../../src/scenario/compile/compile.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import type { NodeProgram } from '../../../src/sim/engine/env.ts';
import { loadUserModule } from '../../../src/services/testing/modules/user-modules.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { toy } from '../../scenario/toy-protocol.ts';
import { findServiceChecks } from '../../../src/scenario/checks/service-checks.ts';

const TOY = { protocol: 'toy', topology: { servers: 2, clients: 1 }, duration: '100ms' };
const IDLE: NodeProgram = {
  onStart: () => undefined,
  onMessage: () => undefined,
  onTimer: () => undefined,
};

describe('a protocol', () => {
  it('has no checks of services, unlike a simulation', () => {
    const { scenario, protocol } = simulation({ name: 'own', nodes: { a: () => IDLE } });
    const own = compileSource(scenario, 'a.yaml', { own: protocol }).scenario;
    expect(findServiceChecks(own)).toBeDefined();
    expect(findServiceChecks(compileSource(TOY, 'a.yaml', { toy }).scenario)).toBeUndefined();
  });

  it('that needs the trace keeps it, but does not count as services', () => {
    const protocols = { toy: { ...toy, needsTrace: true as const } };
    const { scenario } = compileSource(TOY, 'a.yaml', protocols);
    // With services, this seed would select a run of the systematic plan.
    const { plannedRun, trace } = runScenario(scenario, { seed: '1.p1' });
    expect([scenario.subject.planner, plannedRun, trace.level]).toEqual([
      undefined,
      undefined,
      'events',
    ]);
    expect(scenario.protocol).toBe(protocols.toy);
  });

  it('that is self-driven gets no workload, and its servers record operations', () => {
    const own = defineProtocol({
      name: 'own',
      nodes: {
        createServer: ({ record }) => ({
          ...IDLE,
          onStart: () => {
            record!('write', 'x', 1).ok();
          },
        }),
        createClient: () => ({ ...IDLE, perform: () => undefined }),
      },
      workload: { operations: ['write'], selfDriven: true },
    });
    const scenario = compileScenario('protocol: own\ntopology: { servers: 2 }', 'a.yaml', { own });
    expect(scenario.workload).toBeNull();
    expect(runScenario(scenario, { seed: '1' }).operations.get('write')?.ok).toBe(2);
  });
});

describe('a set of services', () => {
  const services = { cache: redis({ replicas: 1 }) };
  const faults = [{ at: '1s', kind: 'kill', target: 'primary of cache' } as const];

  it('keeps its nodes and clusters when a program passes it as a protocol', () => {
    const api = { entry: join(import.meta.dirname, 'programs/asks-again.mjs'), replicas: 2 };
    const made = simulation({ name: 'shop', services: { ...services, api }, faults });
    const { subject } = compileSource(made.scenario, 'a.js', {
      shop: { ...made.protocol },
    }).scenario;
    expect(subject).toMatchObject({
      planner: expect.any(Object),
      serviceNodes: ['api1', 'api2'],
      clusters: [{ name: 'cache' }],
    });
  });

  it('has the members of a protocol, and a copy can override them', () => {
    const made = simulation({ name: 'own', nodes: { a: () => IDLE }, consistency: ['sequential'] });
    expect(made.protocol.consistency!({})).toEqual(['sequential']);
    const own = { ...made.protocol, listPending: () => [], requiredNodes: ['other'] };
    const { subject, protocol } = compileSource(made.scenario, 'a.js', { own }).scenario;
    expect([subject.listPending, subject.requiredNodes]).toEqual([own.listPending, ['other']]);
    expect(protocol).toBe(own);
  });

  it('has its clusters in a simTest too', async () => {
    const tests: (() => Promise<void>)[] = [];
    const simTest = createSimTest(
      (_name, run) => tests.push(run),
      ({ error }) => error.message,
      {},
    );
    let killed: readonly string[] = [];
    simTest('a cache', { services, faults, seeds: 1 }, async (sim) => {
      killed = (await sim.run('2s')).faults[0]!.targets;
    });
    await tests[0]!();
    expect(killed).toEqual(['cache1']);
  });
});

describe('a scenario that is data', () => {
  it('runs as its YAML text does, with a numeric seed and omitted settings', () => {
    const fromData = compileSource({ ...TOY, seed: 7, idle: undefined }, 'a.js', { toy }).scenario;
    const fromText = compileScenario(JSON.stringify({ ...TOY, seed: 7 }), 'a.js', { toy });
    expect(fromData.defaultSeed).toBe('7');
    expect(fromData).toEqual(fromText);
  });

  it('stays data in a module, and the name of a text is read as YAML', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'subject-'));
    onTestFinished(() => {
      rmSync(folder, { recursive: true });
    });
    const scenarios = [{ name: 'data' }, 'name: commented # a remark', '{ name: flow }'];
    writeFileSync(
      join(folder, 'own.mjs'),
      `export default { name: 'named', operations: [], createServer() {}, createClient() {} };
       export const scenarios = ${JSON.stringify(scenarios)};`,
    );
    const loaded = await loadUserModule(join(folder, 'own.mjs'));
    expect(Object.fromEntries(loaded.scenarios)).toEqual({
      data: scenarios[0],
      commented: scenarios[1],
      flow: scenarios[2],
    });
  });
});
