import {
  runInSteps,
  type RunOptions,
  type RunResult,
  type Scenario,
} from '../../scenario/index.ts';
import { getTallies } from './campaign-subject.ts';

/** The options of a run that only starts the nodes. If one throws, so will it in every seed. */
export function getStartupOptions({ servers, clients, defaultSeed }: Scenario): RunOptions {
  return { seed: defaultSeed, schedule: [], untilEvent: servers.length + clients.length };
}

/** Returns true if a service threw at the start of this run, and does so without faults too. */
export function* isStartupFailure({ scenario, failures }: RunResult): Generator<unknown, boolean> {
  const options = getStartupOptions(scenario);
  if (
    getTallies(scenario.subject).stopsAtStartupFailure !== true ||
    failures.every(({ event }) => event > options.untilEvent!)
  )
    return false;
  return (yield* runInSteps(scenario, options)).failures.length > 0;
}
