import type { EndedRun } from '../../protocols/kit/protocol.ts';
import { factText } from '../../checker/verdict/fact.ts';
import type { NodeProgram } from '../../sim/engine/env.ts';
import type { TraceLevel } from '../../sim/engine/trace.ts';
import type { Fault } from '../../sim/faults/fault.ts';
import type { Capacity } from '../../sim/capacity/capacity.ts';
import { checkKeys, describeValue, type KeySet } from '../../protocols/kit/config/check-keys.ts';
import type { NodeBuilder } from '../compile/node-source.ts';
import { nodesScenario } from '../compile/nodes-scenario.ts';
import { nodesProtocol, type Rule } from '../spec/own-simulation.ts';
import { outcomeOf, type RunResult } from './run-result.ts';
import { resolveSettings, type DiskSetting, type NetworkSetting } from '../spec/run-settings.ts';
import { runScenario, runScenarioInTurns, type RunOptions } from './run.ts';
import type { Scenario } from '../scenario.ts';
import { UnsupportedFeatureError } from './unsupported-feature-error.ts';

export interface SimulateOptions {
  readonly seed: string;
  /** The nodes by name; ids follow the order given here. */
  readonly nodes: Readonly<Record<string, NodeBuilder>>;
  /** Virtual µs: faults are healed at this time, and the run goes on for `healUs`. */
  readonly durationUs: number;
  /** Default 0. */
  readonly healUs?: number;
  /** Default: every message takes 1 to 10 ms, none is lost. */
  readonly network?: NetworkSetting;
  /** Default: a sync takes 0.5 to 3 ms. */
  readonly disk?: DiskSetting;
  /** How much nodes can do at a time, by name. Default: they answer at once, however much it is. */
  readonly capacity?: Readonly<Record<string, Capacity>>;
  readonly faults?: readonly Fault[];
  /** The nodes that fault targets call clients, the last ones; all others are servers. Default: none. */
  readonly clients?: readonly string[];
  /**
   * What must be true after every event, from when all nodes have started: return false, or a sentence that says what is wrong.
   * The run stops there.
   */
  readonly always?: Readonly<Record<string, (world: RunningNodes) => boolean | string>>;
  readonly ties?: 'fifo' | 'shuffled';
  readonly trace?: TraceLevel;
}

const OPTION_KEYS: KeySet<SimulateOptions> = {
  ...{ seed: true, nodes: true, clients: true, durationUs: true, healUs: true, faults: true },
  ...{ network: true, disk: true, capacity: true, always: true, ties: true, trace: true },
};
const ADVICE = {
  duration: 'write `durationUs`, in microseconds',
  model: 'pass the model to judge(run, { model })',
  services: 'use simTest() or simulation() to run services',
};

/** The programs that run now, by node name; a node that is down is absent. */
export type RunningNodes = ReadonlyMap<string, NodeProgram>;

export interface BrokenInvariant {
  readonly name: string;
  readonly sentence: string;
  readonly event: number;
  readonly timeUs: number;
}

export interface SimulatedRun extends EndedRun {
  /** The nodes' names, by id. */
  readonly nodes: readonly string[];
  /** Names of what had always to be true. */
  readonly always: readonly string[];
  /** The first `always` that was false, or null. */
  readonly broken: BrokenInvariant | null;
}

/**
 * Runs people's own nodes in a simulated world; the library's short way in.
 * @throws AmbientAccessError when a node touches ambient time, chance, timers, files or sockets.
 * @throws UnsupportedFeatureError when the run used a feature that is not simulated.
 */
export function simulate(options: SimulateOptions): SimulatedRun {
  return simulatedRun(runScenario(scenarioOf(options), runOptions(options)));
}

/** As {@link simulate}, for nodes with async handlers or tasks. Several such runs in one process follow each other. */
export async function simulateAsync(options: SimulateOptions): Promise<SimulatedRun> {
  const result = await runScenarioInTurns(scenarioOf(options), runOptions(options), () => true);
  return simulatedRun(result!);
}

function runOptions({ seed, trace = 'events' }: SimulateOptions): RunOptions {
  return { seed, trace, freeze: true };
}

function scenarioOf(options: SimulateOptions): Scenario {
  checkKeys('simulate()', options, OPTION_KEYS, ADVICE);
  const {
    nodes,
    clients = [],
    always = {},
    durationUs,
    faults = [],
    network,
    disk,
    ...others
  } = options;
  if (typeof durationUs !== 'number' || !(durationUs >= 0))
    throw new TypeError(
      `simulate(): durationUs: expected a number of microseconds, got ${describeValue(durationUs)}`,
    );
  if (!Array.isArray(faults) || !(faults as readonly object[]).every((fault) => 'action' in fault))
    throw new TypeError(
      'simulate(): faults: expected an array of { id, start, end, action }. simulation() takes faults as a scenario file writes them.',
    );
  const { capacity, ties } = options;
  const settings = resolveSettings(
    'simulate()',
    { network, disk, capacity, ties },
    Object.keys(nodes),
  );
  const rules = Object.entries(always).map(([name, holds]): [string, Rule] => [
    name,
    ({ running }) => holds(running),
  ]);
  const protocol = nodesProtocol({ name: 'simulate', nodes, always: Object.fromEntries(rules) });
  return nodesScenario({
    ...others,
    ...settings,
    durationUs,
    faults,
    protocol,
    nodes: Object.keys(nodes),
    clients,
  });
}

/** What {@link simulate} returns of a run. */
export function simulatedRun(result: RunResult): SimulatedRun {
  const { scenario, hash, events, virtualUs, history, failures, faults, trace, world } = result;
  const { properties, unsupported, notes } = result;
  if (unsupported.length > 0 && outcomeOf(properties) !== 'failed')
    throw new UnsupportedFeatureError(unsupported);
  const violation = world.violations.find(
    ({ invariant }) =>
      unsupported.length === 0 ||
      properties.some(({ name, verdict }) => name === invariant && verdict === 'violated'),
  );
  return {
    nodes: [...scenario.servers, ...scenario.clients],
    always: scenario.protocol.invariants.flatMap(({ name, atEnd }) => (atEnd ? [] : [name])),
    hash,
    events,
    virtualUs,
    history,
    broken:
      violation === undefined
        ? null
        : {
            name: violation.invariant,
            sentence:
              violation.anomaly === undefined ? violation.sentence : factText(violation.anomaly),
            event: violation.event,
            timeUs: violation.timeUs,
          },
    failures,
    faults,
    trace,
    unsupported,
    notes,
  };
}
