import type { Fault } from '../../sim/index.ts';
import type { Experiment } from './experiment.ts';
import type { Plan, PlannedRun } from './planned-run.ts';
import type { Scenario } from './scenario.ts';

/** The part of a plan that a source file can affect. */
export interface AffectedRuns {
  /** The numbers of the planned runs. Empty if the file cannot be attributed to any. */
  readonly runs: readonly number[];
  /** The routes of the clients' requests, such as `POST /orders/*`. */
  readonly routes: readonly string[];
}

/** Supplies the runs with names such as `1.p12` and `1.e12`. A first call may run a baseline. */
export interface Planner {
  getPlan(scenario: Scenario, seed: string): Plan;
  /** Returns null for an ordinary seed. @throws ScenarioError if the plan has no such run. */
  findPlannedRun(
    scenario: Scenario,
    options: { readonly seed: string },
  ): { readonly plannedRun: PlannedRun; readonly schedule: readonly Fault[] } | null;
  listExperiments(scenario: Scenario): readonly Experiment[];
  findExperiment(scenario: Scenario, seed: string): { readonly experiment: Experiment } | null;
  attributeFiles(scenario: Scenario, seed: string): (file: string) => AffectedRuns;
}
