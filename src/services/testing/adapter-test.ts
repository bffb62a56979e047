// `simTest()` with the option `adapter`: a campaign of the simulation that the options define.

import { isDeepStrictEqual } from 'node:util';

import {
  isBasedOnBuiltIn,
  Problems,
  SetupError,
  splitFaults,
  takeFaultId,
  toFaultEntry,
  toRunSubject,
  writeDuration,
  type SimulationSpec,
  type WrittenSpec,
} from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
import { checkCampaign, type CampaignFormatter } from './check-campaign.ts';
import type { AdapterTest } from './declared-test.ts';
import type { Environment, SeedOptions } from './runner.ts';
import { checkOptions } from '../spec/program-options.ts';
import {
  simulation,
  type SimulationDefinition,
  type SimulationModule,
} from '../define/define-simulation.ts';
import { waitForServices } from '../lifecycle/service-runtime.ts';
import type { AdapterOptions } from '../adapters/options.ts';
import { defineRules } from '../define/process-checks.ts';
import type { SimWorld } from './sim-world.ts';
import { ResumableTestBody } from './test-run.ts';
import { withTestBody } from './test-services.ts';

/**
 * The options of a `simTest()` that runs your own code under a standard suite. Its body is optional.
 * @example simTest('my Raft', { adapter: { contract: 'log', entry, timeout: '300ms' }, seeds: 50 });
 */
export interface AdapterTestOptions
  extends Omit<SimulationDefinition, 'name' | 'seed'>, SeedOptions {
  readonly adapter: AdapterOptions;
  /** Runs only this seed, instead of `seeds`. */
  readonly seed?: string | number | undefined;
  /**
   * The real time limit of the whole test. No new seed starts after 60% of it has passed.
   * @defaultValue 180000
   */
  readonly timeoutMs?: number;
  /** Whether to shrink the first failure. @defaultValue true */
  readonly shrink?: boolean;
}

/** A run takes about a second, and CI repeats each one. */
const DEFAULT_TIMEOUT_MS = 180_000;

export function hasAdapter(options: unknown): options is AdapterTestOptions {
  return (options as Partial<AdapterTestOptions> | undefined)?.adapter !== undefined;
}

export function declareAdapterTest(
  { name, scenarioName }: { readonly name: string; readonly scenarioName: string },
  options: AdapterTestOptions,
  body: AdapterTest['body'],
): AdapterTest {
  checkOptions('simTest()', options);
  const { seed, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  const definition = {
    title: name,
    ...omit(options, 'seed', 'seeds', 'freshSeeds', 'timeoutMs', 'shrink'),
    name: isBasedOnBuiltIn({ name: scenarioName }) ? `own-${scenarioName}` : scenarioName,
  };
  const withoutBody = simulation(definition);
  return {
    name,
    body,
    createSimulation: (own) => (own === undefined ? withoutBody : addBody(name, definition, own)),
    options: {
      ...options,
      timeoutMs,
      ...(seed !== undefined && { seeds: [String(seed)], freshSeeds: 0 }),
    },
  };
}

/** The body runs once for each run of the suite. Its faults and duration are those of the scenario. */
function addBody(
  name: string,
  definition: SimulationDefinition,
  body: NonNullable<AdapterTest['body']>,
): SimulationModule {
  const test = { name, options: definition, body };
  const { world } = new ResumableTestBody(test, '1');
  const made = simulation({
    ...omit(definition, 'always', 'eventually'),
    ...(world.hasOwnDuration && { duration: writeDuration(world.durationUs) }),
    ...(world.faults.length > 0 && addFaults(definition, world)),
  });
  const readPlan = (sim: SimWorld): unknown => [sim.faults, sim.durationUs, sim.listRules()];
  const begin = (seed: string): ResumableTestBody => {
    const run = new ResumableTestBody(test, seed, (hasReturned) => {
      if (!hasReturned)
        throw new SetupError(
          `${name}: with \`adapter\`, the body must not wait for real timers or I/O after sim.run(). Move that wait out of the test`,
        );
    });
    if (!isDeepStrictEqual(readPlan(run.world), readPlan(world)))
      throw new SetupError(
        `${name}: with \`adapter\`, the body must plan the same faults, rules and duration for every seed. Remove the use of sim.seed from them`,
      );
    return run;
  };
  const subject = toRunSubject(made.protocol);
  const rules = defineRules(
    subject,
    name,
    Object.keys(world.rules),
    Object.keys(world.eventualRules),
  );
  return { scenario: made.scenario, protocol: withTestBody(subject, rules, begin) };
}

function addFaults(definition: SimulationDefinition, world: SimWorld): SimulationSpec {
  const problems = new Problems('simTest()', { value: definition });
  const { faults = [], nemesis } = splitFaults(definition as WrittenSpec, problems);
  const taken = new Set(faults.map(({ id }) => id));
  const added = world.faults.map((fault, index) => ({
    ...toFaultEntry({ ...fault, id: takeFaultId(taken, index) }),
    ...(world.optionalFaults.has(fault) && { mayMiss: true }),
  }));
  return {
    faults: [...faults, ...added],
    ...(nemesis !== undefined && { nemesis }),
  };
}

/** Returns the error message of the test, or null if it passed. */
export async function runAdapterTest(
  test: AdapterTest,
  file: string,
  format: CampaignFormatter,
  env: Environment,
): Promise<string | null> {
  const { name, options, body } = test;
  const { scenario, protocol } = test.createSimulation(body);
  await waitForServices();
  const subject = { document: scenario, file, protocols: { [protocol.name]: protocol } };
  return checkCampaign(name, subject, options, format, env);
}
