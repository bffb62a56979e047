import { compileDocument } from '../../../src/search/documents/document.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { runScenarioAsync } from '../../../src/scenario/runner/run.ts';
import type { RunOptions } from '../../../src/scenario/run/run-options.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';

/** Runs seed 1 of a simulation in this process. */
export async function runServices(
  definition: Omit<SimulationDefinition, 'name'>,
  options: Omit<RunOptions, 'seed'> = {},
): Promise<RunResult> {
  const { scenario, protocol } = simulation({ name: 'test', ...definition });
  await waitForServices();
  const compiled = compileDocument({
    document: scenario,
    file: 'test',
    protocols: { test: protocol },
  });
  return (await runScenarioAsync(compiled, { seed: '1', ...options }, () => true))!;
}
