import { CallLog, type Fault } from '../../sim/index.ts';
import { omit } from '../../util/index.ts';
import { ActiveRun } from '../../scenario/runner/active-run.ts';
import type { RunOptions } from '../../scenario/run/run-options.ts';
import type { Scenario } from '../../scenario/model/scenario.ts';
import { PLAN_SEED } from '../../scenario/model/run-name.ts';

/** Longer than any trial, so that the scenario's own phases never begin. */
const DURATION_US = 7_200_000_000;

export interface TrialOptions extends Omit<RunOptions, 'seed' | 'schedule'> {
  readonly schedule: readonly Fault[];
}

/** Creates one simulation of an experiment. All of them are equal until the clients are stopped. */
export function startTrial(scenario: Scenario, options: TrialOptions): ActiveRun {
  const own = { ...omit(scenario, 'checks'), durationUs: DURATION_US, livenessUs: null };
  const run = new ActiveRun(own, { ...options, seed: PLAN_SEED, verdictsOnly: false });
  const { world } = run;
  world.ignoreViolations();
  world.simulation.hasReliableMocks = true;
  CallLog.of(world.simulation, { sites: true });
  return run;
}

/**
 * Collects the hash of a run at the end of its set-up and at each call of a client. A trial whose
 * hashes are not those of the recording has started from another state.
 */
export function collectHashes({ world }: ActiveRun): string[] {
  const { simulation, scenario } = world;
  const hashes: string[] = [];
  world.whenStarted(() => hashes.push(simulation.trace.hash()));
  CallLog.of(simulation).listen((stage, { from }) => {
    const isClient = scenario.clients.includes(simulation.nameOf(from));
    if (stage === 'answered' && isClient) hashes.push(simulation.trace.hash());
  });
  return hashes;
}

/**
 * Runs the set-up and the clients until this time since the end of set-up. Returns false if the run
 * ended earlier.
 */
export function runUntil(
  run: ActiveRun,
  timeUs: number,
  phase: string,
  maxEvents = Infinity,
): boolean {
  const { simulation } = run.world;
  const state = { isReached: false };
  run.world.whenStarted(() => {
    simulation.control(simulation.nowUs + timeUs, 'stop the clients', () => {
      state.isReached = true;
      simulation.stop();
    });
  });
  for (let events = -1; !state.isReached && events < simulation.trace.events;) {
    ({ events } = simulation.trace);
    if (simulation.limits.rejectedAt === null) run.advance(maxEvents, phase);
  }
  return state.isReached;
}
