import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

import {
  compileSource,
  runScenarioAsync,
  SetupError,
  SetupHookError,
  type RunResult,
  type Scenario,
  type World,
} from '../../scenario/index.ts';
import { importFile } from '../testing/index.ts';
import { toError } from '../../util/index.ts';
import { limitStartAttempts } from '../lifecycle/start-up.ts';
import { waitForServices } from '../lifecycle/service-runtime.ts';
import type { SimulationModule } from '../define/define-simulation.ts';

const MAX_START_ATTEMPTS = 2;

/** Why a simulation did not reach its clients. */
export interface StartFailure {
  readonly kind: 'start' | 'setup' | 'unsupported';
  readonly problem: string;
  readonly job?: SetupError['job'];
}

export interface GeneratedRun {
  /** The name that messages give the simulation. */
  readonly file: string;
  readonly text: string;
  /** Receives the world before its first event. */
  readonly prepare: (world: World) => void;
}

/** Runs a simulation that is not saved yet, without faults, in the working directory. */
export function runGenerated({
  file,
  text,
  prepare,
}: GeneratedRun): Promise<RunResult | StartFailure> {
  return withGenerated(file, text, async (scenario) => {
    const options = {
      seed: scenario.defaultSeed,
      schedule: [],
      trace: 'full',
      defersChecks: true,
      judgeRestarts: false,
    } as const;
    const observe = (world: World): void => {
      world.simulation.hasReliableMocks = true;
      limitStartAttempts(world.simulation, MAX_START_ATTEMPTS);
      prepare(world);
    };
    return (await runScenarioAsync(scenario, { ...options, prepare: observe }, () => true))!;
  });
}

/** Loads a simulation that is not saved yet, and uses it. */
export async function withGenerated<Result>(
  file: string,
  text: string,
  use: (scenario: Scenario) => Promise<Result>,
): Promise<Result | StartFailure> {
  // Beside the simulation, the file has the same relative imports.
  const path = `.splitbrain-init-${randomUUID()}${/\.m?ts$/.test(file) ? '.mts' : '.mjs'}`;
  const remove = (): void => {
    rmSync(resolve(path), { force: true });
  };
  process.once('exit', remove);
  try {
    writeFileSync(path, text);
    const exported = await importFile(path);
    const { scenario: source, protocol } = exported['default'] as SimulationModule;
    await waitForServices();
    const { scenario } = compileSource(source, file, { [protocol.name]: protocol });
    return await use(scenario);
  } catch (error) {
    const { problem = toError(error).message, job } = error instanceof SetupError ? error : {};
    const rename = (message: string): string =>
      message
        .replaceAll(pathToFileURL(path).href, file)
        .replaceAll(resolve(path), file)
        .replaceAll(path, file);
    return {
      kind: error instanceof SetupHookError ? 'setup' : 'start',
      problem: rename(problem),
      ...(job && { job: { ...job, problem: rename(job.problem) } }),
    };
  } finally {
    process.off('exit', remove);
    remove();
  }
}
