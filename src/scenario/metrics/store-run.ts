import type { History } from '../../history/history.ts';
import type { DividedSpan } from '../../sim/network/sides.ts';

/** What the measures of a replicated store are taken from. */
export interface StoreRun {
  readonly history: History;
  /** When clients stopped asking of their own accord: the end of the fault phase, or of a run that ended before. */
  readonly askedUntilUs: number;
  readonly endUs: number;
  /** When the first fault began that had an effect; Infinity: none did. */
  readonly calmUntilUs: number;
  /** When the servers were divided. */
  readonly divided: readonly DividedSpan[];
  /** The node behind a process of the history. */
  readonly nodeOf: (process: number | string) => number;
  /** By operation: the node that answered, or was asked last; absent: nobody knows. */
  readonly partners: readonly (number | undefined)[];
  /** The reason that stands in the history of a request whose client died. */
  readonly clientDied: string;
}
