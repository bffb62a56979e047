// `simTest()` with the option `adapter`: a campaign of the simulation that the options define.

import { isBasedOnBuiltIn } from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
import { checkCampaign, type CampaignFormatter } from './check-campaign.ts';
import type { AdapterTest } from './declared-test.ts';
import type { Environment, SeedOptions } from './runner.ts';
import { checkOptions } from '../spec/program-options.ts';
import { simulation, type SimulationDefinition } from '../define/define-simulation.ts';
import { waitForServices } from '../lifecycle/service-runtime.ts';
import type { AdapterOptions } from '../adapters/options.ts';

/**
 * The options of a `simTest()` that runs your own code under a standard suite. It has no body.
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
  body: unknown,
): AdapterTest {
  if (body !== undefined)
    throw new TypeError(
      `simTest(): "${name}" has an \`adapter\`, whose suite has its own clients and checks. Remove the body, and put scheduled faults under \`faults\``,
    );
  checkOptions('simTest()', options);
  const { seed, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  return {
    name,
    simulation: simulation({
      title: name,
      ...omit(options, 'seed', 'seeds', 'freshSeeds', 'timeoutMs', 'shrink'),
      name: isBasedOnBuiltIn({ name: scenarioName }) ? `own-${scenarioName}` : scenarioName,
    }),
    options: {
      ...options,
      timeoutMs,
      ...(seed !== undefined && { seeds: [String(seed)], freshSeeds: 0 }),
    },
  };
}

/** Returns the error message of the test, or null if it passed. */
export async function runAdapterTest(
  { name, simulation: { scenario, protocol }, options }: AdapterTest,
  file: string,
  format: CampaignFormatter,
  env: Environment,
): Promise<string | null> {
  await waitForServices();
  const subject = { document: scenario, file, protocols: { [protocol.name]: protocol } };
  return checkCampaign(name, subject, options, format, env);
}
