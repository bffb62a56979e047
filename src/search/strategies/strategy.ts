// Overview: A strategy decides which runs a campaign makes. A campaign only counts: it hands out
// numbers, and the strategy turns each into a run. That depends on nothing but the number and the
// subject, so the runs do not depend on workers, shards or interruptions.

import type { Experiment, Plan, Scenario } from '../../scenario/index.ts';
import type { SeedList } from '../campaign/seeds.ts';
import type { Subject } from '../documents/document.ts';
import type { SystematicSearch } from '../systematic/search.ts';

export const STRATEGIES = ['auto', 'random', 'systematic', 'experiments'] as const;
export type StrategyName = (typeof STRATEGIES)[number];

/** Each member is optional. Without any, a number is a seed, and runs the scenario as it is. */
export interface Strategy {
  /**
   * Returns the strategy that the campaign follows, which may be a simpler one.
   * @throws CampaignError if the strategy does not apply.
   */
  resolve?(request: StrategyRequest): StrategyName;
  /** Returns the name of the run with this number, or null if there is none. */
  nameRun?(plans: SubjectPlans, number: string): string | null;
  /** Present if the strategy runs one plan and nothing else. */
  readonly wholePlan?: WholePlan;
  /** True if it mixes the runs of plans with seeds, although the user has asked for no plan. */
  readonly mixesPlans?: true;
  readonly runsExperiments?: true;
  /** What it does with the small runs of a protocol or an adapter. */
  readonly smallRuns?: 'samples' | 'enumerates';
}

export interface StrategyRequest {
  readonly subjects: readonly Subject[];
  readonly seeds: SeedList;
  readonly swarm: boolean;
}

/** The plans of one subject. Each takes a run to compute, so ask only for those that you need. */
export interface SubjectPlans {
  readonly subject: Subject;
  readonly search: SystematicSearch;
  /** True if no experiment may precede seed 1. */
  readonly startsWithSeed?: boolean;
  getScenario(seed: string): Scenario;
  getPlan(findsFiles?: boolean): Plan;
  listExperiments(): readonly Experiment[];
}

export interface WholePlan {
  /** What messages call one of its runs, and all of them. */
  readonly nouns: readonly [one: string, all: string];
  /** The name of one of its runs. */
  readonly example: string;
  /** Returns its last number. */
  count(
    plans: SubjectPlans,
    options: { readonly findsFiles: boolean; readonly depth?: 1 | 2 | undefined },
  ): number;
  /** The cause and the fix if it has no runs. */
  readonly whyEmpty: string;
}
