import { factText } from '../../checker/index.ts';
import type { NodeProgram, TraceLevel } from '../../sim/index.ts';
import { checkKeys, type KeySet } from '../../util/index.ts';
import { ENDS, FAULTS_TOOK_EFFECT, LIVENESS } from '../../scenario/model/property-names.ts';
import type { NodeSources } from '../../scenario/model/node-source.ts';
import type { Rules } from '../../scenario/spec/rules.ts';
import {
  compileProgram,
  createDocument,
  listWarnings,
  parseSpec,
  withSimulationDefaults,
  withStringSeed,
  type EntryPoint,
} from './program-spec.ts';
import type { SimulationSpec } from '../../scenario/spec/simulation-spec.ts';
import { getOutcome, type RunResult } from '../../scenario/run/run-result.ts';
import { runScenario, runScenarioAsync } from '../../scenario/runner/run.ts';
import type { RunOptions } from '../../scenario/run/run-options.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import { UnsupportedFeatureError } from '../../scenario/run/unsupported-feature-error.ts';
import { createServicesSubject } from './services-subject.ts';
import { HISTORY_OPTION_KEYS, resolveLevels, type HistoryOptions } from './history-options.ts';
import type { SimulatedRun } from '../../scenario/run/simulated-run.ts';

/** The options of {@link simulate}: the nodes, their rules, and a {@link SimulationSpec}. */
export interface SimulateOptions extends SimulationSpec, HistoryOptions {
  /** The nodes by name, in the order of their ids. `c: [Client, 2]` creates the nodes c1 and c2. */
  readonly nodes: NodeSources;
  /** The names of the nodes that are clients. They come last, and random faults spare them. */
  readonly clients?: readonly string[];
  /**
   * Rules that must hold after every event, once all nodes have started. A rule returns true,
   * false, or a message that says what is wrong. The run stops at the first violation, unless
   * `runToEnd` is set.
   */
  readonly always?: Rules;
  /** Rules that must become true within `liveness` after the faults have ended. */
  readonly eventually?: Rules;
  /** How much of the trace to keep. @defaultValue `'events'` */
  readonly trace?: TraceLevel;
}

const OPTION_KEYS: KeySet<Omit<SimulateOptions, keyof SimulationSpec>> = {
  nodes: true,
  clients: true,
  always: true,
  eventually: true,
  trace: true,
  ...HISTORY_OPTION_KEYS,
};
const SIMULATE: EntryPoint = {
  name: 'simulate()',
  keys: OPTION_KEYS,
  advice: {
    services: 'use simTest() or simulation() to run services',
    invariants: 'they query services, so use simTest() or simulation()',
    seeds: 'simulate() runs one `seed`: use simTest() for many',
    sometimes: 'it spans many seeds: call sim.sometimes() in a simTest()',
  },
};

/** The programs that are running, by node name. A node that is down has no entry. */
export type RunningNodes = ReadonlyMap<string, NodeProgram>;

/**
 * Runs your nodes once in a simulated network, and returns the result. The same options give the
 * same run. A violation does not throw: pass the run to `evaluate()` for the verdicts.
 *
 * @example
 * ```ts
 * const run = simulate({
 *   nodes: { server: Server, client: [Client, 2] },
 *   clients: ['client'],
 *   seed: '7',
 *   duration: '5s',
 *   network: { loss: '1%' },
 *   faults: [{ at: '1s', kind: 'kill', target: 'server', for: '500ms' }],
 * });
 * console.log(evaluate(run).outcome);
 * ```
 * @throws ScenarioError for an unknown key or an invalid setting.
 * @throws AmbientAccessError if a node uses the real clock, randomness, timers, files or sockets.
 * @throws UnsupportedFeatureError if the run used a feature that is not simulated.
 */
export function simulate(options: SimulateOptions): SimulatedRun {
  const scenario = compileOptions(options);
  return finishRun(runScenario(scenario, createRunOptions(scenario, options)));
}

/**
 * Like {@link simulate}, for nodes with async handlers or tasks. Concurrent calls take turns.
 *
 * @example
 * ```ts
 * const run = await simulateAsync({ nodes: { n: [AsyncServer, 3] }, faults: 'default' });
 * ```
 */
export async function simulateAsync(options: SimulateOptions): Promise<SimulatedRun> {
  const scenario = compileOptions(options);
  const runOptions = createRunOptions(scenario, options);
  return finishRun((await runScenarioAsync(scenario, runOptions, () => true))!);
}

function createRunOptions(scenario: Scenario, { trace = 'events' }: SimulateOptions): RunOptions {
  return { seed: scenario.defaultSeed, trace, freeze: true };
}

function compileOptions(options: SimulateOptions): Scenario {
  const { spec, problems } = parseSpec(SIMULATE, withStringSeed(options));
  const { nodes, clients = [], always = {}, eventually = {} } = options;
  checkKeys('simulate(): nodes', nodes, nodes);
  const { model, consistency } = resolveLevels(options, problems);
  const program = { name: 'simulate', nodes, clients, always, eventually, model, consistency };
  const complete = withSimulationDefaults(spec);
  const document = createDocument(program, complete, problems);
  return compileProgram(document, createServicesSubject(program), problems);
}

/** Adds a note for each setting that had no effect, and for a run that `maxEvents` cut short. */
function finishRun(result: RunResult): SimulatedRun {
  const caveats = result.properties
    .filter(
      ({ name, verdict, cutShort }) =>
        [ENDS, FAULTS_TOOK_EFFECT, LIVENESS].includes(name) && verdict !== 'holds' && !cutShort,
    )
    .map(({ name, sentence: message }) => ({ kind: name, message: message }));
  const notes = [...result.notes, ...listWarnings(result.scenario), ...caveats];
  const run = { ...toSimulatedRun(result), notes };
  const liveness = result.properties.find(({ name }) => name === LIVENESS);
  if (liveness?.verdict !== 'violated') return run;
  const stuck = {
    name: LIVENESS,
    sentence: liveness.sentence,
    event: run.events,
    timeUs: run.virtualUs,
  };
  return { ...run, always: [...run.always, LIVENESS], broken: run.broken ?? stuck };
}

/** Converts a scenario's result to the result of {@link simulate}. */
export function toSimulatedRun(result: RunResult): SimulatedRun {
  const { scenario, hash, events, virtualUs, history, failures, faults, trace, world } = result;
  const { properties, unsupported, notes } = result;
  if (unsupported.length > 0 && getOutcome(properties) !== 'failed')
    throw new UnsupportedFeatureError(unsupported);
  const violation = world.violations.find(
    ({ invariant }) =>
      unsupported.length === 0 ||
      properties.some(({ name, verdict }) => name === invariant && verdict === 'violated'),
  );
  return {
    verdicts: properties,
    nodes: [...scenario.servers, ...scenario.clients],
    always: scenario.subject.invariants.flatMap(({ name, atEnd }) => (atEnd ? [] : [name])),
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
