import {
  runInSteps,
  type PropertyResult,
  type RunResult,
  type RunSubject,
  type World,
} from '../../scenario/index.ts';
import type { RunNote } from '../../sim/index.ts';
import type { RunBranches } from '../../util/index.ts';
import type { Executor, SearchRuns } from './search-runs.ts';
import { type Subject, getRunSubject } from '../documents/document.ts';
import { CampaignError } from './seeds.ts';

/** An aspect of coverage, with the reasons why a run did not test it, or null if it did. */
export type Aspect = readonly [name: string, reasons: readonly string[] | null];

/** The counts that a subject adds to those of a campaign. */
export interface Tallies {
  /** Lists the goals of the subject, which a campaign must reach in some run. */
  listGoals?(world: World): readonly (readonly [name: string, isReached: boolean])[];
  /** Splits a property into aspects. Returns undefined if the property is counted as it is. */
  listAspects?(
    world: World,
    property: PropertyResult,
    reasons: Aspect[1],
  ): readonly Aspect[] | undefined;
  /** Returns the notes of a run in a form that can be added up. */
  listNotes?(result: RunResult): readonly RunNote[];
  /** Whether a campaign names the properties that every run skipped. */
  readonly countsSkips?: boolean;
  /** Whether a campaign ends once a node has thrown as soon as it started. */
  readonly stopsAtStartupFailure?: boolean;
  /** Starts to record the branches of the user's code. The result fills as the run goes on. */
  readonly recordBranches?: (world: World) => RunBranches | undefined;
}

/** `scenario` cannot declare these members, because their types belong to a campaign. */
export interface CampaignSubject {
  readonly tallies?: Tallies;
  createRuns?(execute: Executor): SearchRuns;
}

export function getTallies(subject: RunSubject): Tallies {
  return (subject as CampaignSubject).tallies ?? {};
}

export function createRuns(subject: RunSubject, execute: Executor = runInSteps): SearchRuns {
  return (subject as CampaignSubject).createRuns?.(execute) ?? { run: execute };
}

/** @throws CampaignError if a scenario has no code whose handlers could be recorded. */
export function requireServices(subjects: readonly Subject[]): void {
  const other = subjects.find((one) => getTallies(getRunSubject(one)).recordBranches === undefined);
  if (other !== undefined)
    throw new CampaignError(
      `--error-handlers applies to Node.js services and adapters, but ${other.document.name} has neither. Remove the flag`,
    );
}
