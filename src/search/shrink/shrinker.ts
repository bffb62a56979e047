import { type Trial, Trials } from './trials.ts';
import type { FaultNecessity } from './necessity.ts';
import type { SearchRuns } from '../campaign/search-runs.ts';
import { World } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';

/** The smallest failing trial that a search has found. */
export interface Shrunk {
  readonly last: Trial;
  readonly minimal: boolean;
  /** Whether each remaining fault is required. It is empty if the search did not find out. */
  readonly required: readonly FaultNecessity[];
}

/** A search that replaces the passes of `shrink-protocol.ts`, and makes its own runs. */
export interface Shrinker extends SearchRuns {
  /** Prepares the run that is to be shrunk. */
  readonly prepareOriginal: (world: World) => void;
  /** `whole` is the original scenario with all its faults listed. */
  shrink(whole: ScenarioDocument, trials: Trials): Shrunk;
}

/** `scenario` cannot declare this member, because its type belongs to the search. */
export interface ShrinkableSubject {
  createShrinker?(): Shrinker;
}
