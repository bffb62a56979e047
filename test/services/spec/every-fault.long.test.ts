import { describe, expect, it, onTestFinished, vi } from 'vitest';

import { describeAction } from '../../../src/report/text/describe-fault.ts';
import { collectRun } from '../../../src/report/html/collect-run.ts';
import { RunProbe } from '../../../src/report/html/run-probe.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { Scenario } from '../../../src/scenario/model/scenario.ts';
import { parseSchedule } from '../../../src/scenario/compile/schedule-file.ts';
import { createScenarioJsonSchema } from '../../../src/services/spec/json-schema.ts';
import { toFaultEntry } from '../../../src/scenario/compile/write-fault.ts';
import type { FaultKeys, KeyValues } from '../../../src/sim/faults/fault-keys.ts';
import { FAULT_DEFINITIONS } from '../../../src/sim/faults/fault-kinds.ts';
import { ADMIN_KINDS } from '../../../src/sim/faults/operator.ts';
import { hasTrait } from '../../../src/sim/faults/traits.ts';
import { NodeHost } from '../../../src/sim/engine/node-host.ts';
import { skipUnless } from '../../support/skip.ts';

/**
 * A sample for each parameter type that has an effect in the scenario below, where n1 leads, n2
 * follows and c1 takes locks.
 */
const SAMPLES: Readonly<Record<keyof KeyValues, unknown>> = {
  target: ['n2', 'c1'],
  node: 'n1',
  groups: [['n1'], ['n2', 'n3']],
  links: [['n1', 'n2']],
  duration: '20ms',
  period: '20ms',
  delay: '20ms',
  change: '-5ms',
  'earlier time': '1500ms',
  times: ['2100ms', '2200ms'],
  flag: true,
  chance: '60%',
  ppm: 1_000,
  latency: ['1ms', '3ms'],
  'message type': 'AppendEntries',
  'message types': ['AppendEntries', 'AppendEntriesReply'],
  count: 2,
  factor: 9,
  text: 'election',
  connections: 'busy',
  'in flight': undefined,
  date: undefined,
  status: undefined,
  'retry-after format': undefined,
};
/** Parameters that would cancel the effect if they repeated a sample. */
const OTHER_SAMPLES: Record<string, Partial<Record<keyof KeyValues, unknown>>> = {
  to: { target: 'servers', node: 'n2' },
  except: { 'message types': ['RequestVote'] },
  file: { text: 'log-0' },
};

function withFault(fault: object): Scenario {
  const document = {
    name: 'every-fault',
    title: 'One fault among locks that are taken and given back',
    protocol: 'zookeeper',
    topology: { servers: ['n1', 'n2', 'n3', 'n4', 'n5', 'store'], clients: 2 },
    duration: '4s',
    liveness: 'none',
    workload: { mix: { increment: 1 }, think: ['1ms', '20ms'], from: '1s' },
    faults: [
      { id: 'lead', kind: 'fire-timer', target: 'n1', timer: 'election', at: '1ms' },
      { id: 'it', at: '2s', for: '300ms', ...fault },
    ],
  };
  return compileScenario(JSON.stringify(document), 'every-fault.yaml', PROTOCOLS);
}

function sampleOf(keys: FaultKeys): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(keys).map(([name, { type }]) => [
      name,
      OTHER_SAMPLES[name]?.[type] ?? SAMPLES[type],
    ]),
  );
}

/** The tests in test/sim/faults cover these kinds, and `inFlight`. */
const NEED_SERVICES = [
  'full-disk',
  'failover',
  'move-slot',
  'error-responses',
  'start-date',
  'extend-duration',
  // test/services/adapters/admin.long.test.ts covers these.
  ...ADMIN_KINDS,
];

describe.each(FAULT_DEFINITIONS.filter(([kind]) => !NEED_SERVICES.includes(kind)))(
  'a %s fault',
  (kind, definition) => {
    const scenario = withFault({ kind, ...sampleOf(definition.keys) });
    const fault = scenario.faults[1]!;

    it('is read from a scenario file with all its parameters', () => {
      const fields = Object.values(definition.keys)
        .filter(({ type }) => type !== 'in flight')
        .map(({ field }) => field);
      expect(Object.keys(fault.action)).toEqual(['kind', ...fields]);
      expect(Object.values(fault.action)).not.toContain(undefined);
    });

    it('is written to a scenario file and to schedule.json, and read back', () => {
      expect(withFault(toFaultEntry(fault)).faults[1]).toEqual(fault);
      const schedule = JSON.stringify(scenario.faults, null, 2);
      expect(parseSchedule(schedule, 'schedule.json', scenario)).toEqual(scenario.faults);
    });

    it('has a description, and each parameter is documented in the JSON Schema', () => {
      const text = describeAction(fault.action);
      expect(text).toMatch(/^[a-zA-Z-]+ /);
      expect(text).not.toMatch(/undefined|null|NaN|\[object| {2}/);
      const schema = JSON.stringify(createScenarioJsonSchema());
      for (const { description } of [definition, ...Object.values(definition.keys)])
        expect(schema).toContain(description);
    });

    it(
      'starts, has an effect, ends, and has a band in the report',
      skipUnless(
        definition.on !== 'sockets' && kind !== 'rolling-deploy',
        'needs services: the long tests in test/sim/faults cover it',
      ),
      () => {
        const crash = vi.spyOn(NodeHost.prototype, 'crash');
        const pause = vi.spyOn(NodeHost.prototype, 'pause');
        onTestFinished(() => void vi.restoreAllMocks());
        const probe = new RunProbe();
        const result = runScenario(scenario, { seed: '1', trace: 'full', prepare: probe.attach });
        const report = result.faults.find(({ id }) => id === 'it')!;
        expect(report).toMatchObject({
          kind,
          state: 'ended',
          startUs: 2_000_000,
          endUs: 2_300_000,
        });
        expect(report.targets).not.toEqual([]);
        expect(report.effect).toBeGreaterThan(0);
        const observed = {
          restarts: crash.mock.calls.length > 0,
          pauses: pause.mock.calls.length > 0,
          'loses-unsynced-data': crash.mock.calls.some(([cause]) => cause === 'power-loss'),
        };
        for (const trait of Object.keys(observed) as (keyof typeof observed)[])
          if (observed[trait]) expect(hasTrait(fault.action, trait), trait).toBe(true);
        const band = collectRun(result, probe, { reproduce: '' }).head.faults[1]!;
        expect(band).toMatchObject({ id: 'it', kind, startUs: 2_000_000, endUs: 2_300_000 });
        expect(band.endRow).toBeGreaterThan(band.startRow);
        expect(band.targets).toHaveLength(report.targets.length);
        expect(band.links.length > 0).toBe(['links', 'messages'].includes(definition.on));
      },
    );
  },
);
