import { runScenarioInTurns } from '../../scenario/run/run.ts';
import type { RunResult } from '../../scenario/run/run-result.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/**
 * Starts the services of a scenario once, with no fault: the run, where one of them ends at that with an exception. Then no seed tells
 * anything more. Null: all start.
 */
export async function neverStarts(scenario: Scenario): Promise<RunResult | null> {
  const { servers, clients, defaultSeed } = scenario;
  const untilEvent = servers.length + clients.length;
  const options = { seed: defaultSeed, schedule: [], untilEvent };
  const result = await runScenarioInTurns(scenario, options, () => true);
  return result !== null && result.failures.length > 0 ? result : null;
}
