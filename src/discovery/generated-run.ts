import { mkdirSync, mkdtempSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';

import {
  compileSource,
  runScenarioAsync,
  waitForServices,
  type RunResult,
  type Scenario,
  type SimulationModule,
  type World,
} from '../scenario/index.ts';
import { importFile } from '../testing/index.ts';
import { toError } from '../util/index.ts';

const WORK_FOLDER = '.splitbrain';

export interface GeneratedRun {
  /** The name that messages give the simulation. */
  readonly file: string;
  readonly text: string;
  /** Receives the world before its first event, and the exports of the simulation. */
  readonly prepare: (world: World, exported: Readonly<Record<string, unknown>>) => void;
}

/**
 * Runs a simulation that is not saved yet, without faults, in the working directory. Returns the
 * error message if it cannot be loaded or set up.
 */
export function runGenerated({ file, text, prepare }: GeneratedRun): Promise<RunResult | string> {
  return withGenerated(file, text, async (scenario, exported) => {
    const options = {
      seed: scenario.defaultSeed,
      schedule: [],
      trace: 'full',
      defersChecks: true,
      judgeRestarts: false,
    } as const;
    const observe = (world: World): void => {
      world.simulation.hasReliableMocks = true;
      prepare(world, exported);
    };
    return (await runScenarioAsync(scenario, { ...options, prepare: observe }, () => true))!;
  });
}

/** Loads a simulation that is not saved yet, and uses it. Returns the error message if that fails. */
export async function withGenerated<Result>(
  file: string,
  text: string,
  use: (scenario: Scenario, exported: Readonly<Record<string, unknown>>) => Promise<Result>,
): Promise<Result | string> {
  // Inside the project, the file can import the project's packages.
  const isNew = mkdirSync(WORK_FOLDER, { recursive: true }) !== undefined;
  const folder = mkdtempSync(join(WORK_FOLDER, 'init-'));
  const path = join(folder, `${basename(file)}.mjs`);
  try {
    writeFileSync(path, text);
    const exported = await importFile(path);
    const { scenario: source, protocol } = exported['default'] as SimulationModule;
    await waitForServices();
    const { scenario } = compileSource(source, file, { [protocol.name]: protocol });
    return await use(scenario, exported);
  } catch (error) {
    const { message } = toError(error);
    return message
      .replaceAll(pathToFileURL(path).href, file)
      .replaceAll(join(process.cwd(), path), file)
      .replaceAll(relative('.', path), file);
  } finally {
    rmSync(folder, { recursive: true });
    if (isNew) removeIfEmpty(WORK_FOLDER);
  }
}

function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // Another command uses the folder.
  }
}
