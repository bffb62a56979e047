import type { History } from '../../history/index.ts';
import type { PartitionPeriod } from '../../sim/index.ts';

/** The inputs of the store metrics. */
export interface StoreRun {
  readonly history: History;
  readonly workloadStartUs: number;
  /** The end of the workload: the end of the fault phase, or of the run if that came first. */
  readonly workloadEndUs: number;
  readonly endUs: number;
  /** The start of the first fault that had an effect, or Infinity if none did. */
  readonly firstFaultUs: number;
  /** The same, including the kinds that are harmless alone, such as a forced election. */
  readonly firstDisturbanceUs: number;
  /** The periods in which the servers were partitioned. */
  readonly partitions: readonly PartitionPeriod[];
  /** Maps a process in the history to its node id. */
  readonly nodeOf: (process: number | string) => number;
  /** The server that each operation last talked to, or undefined if that is unknown. */
  readonly peers: readonly (number | undefined)[];
  /** The error that the history records for a request whose client crashed. */
  readonly crashError: string;
  /** Whether the scenario sets an arrival rate or a capacity, which makes throughput meaningful. */
  readonly isUnderLoad: boolean;
}
