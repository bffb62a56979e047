import type { Call } from '../../../sim/index.ts';
import type { FaultSpan } from '../../../report/trace/fault-spans.ts';
import type { IndexedRow } from '../run-record.ts';
import type { Slice } from '../slice.ts';
import type { Phrases } from './phrases.ts';

/** A statement about the run, with the calls and events that the diagram must show for it. */
export interface Cause {
  readonly sentence: string;
  /** The most important call comes first. */
  readonly calls: readonly Call[];
  readonly exits?: readonly IndexedRow[];
  readonly faults?: readonly FaultSpan[];
}

/** Looks for one kind of cause among the calls that have a path to the violation. */
export type CauseFinder = (slice: Slice, say: Phrases) => Cause | null;
