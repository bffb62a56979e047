import type { RecordedRun, RunRows } from '../trace/recorded-run.ts';

/** The file of the user's project that defines a run's protocol. */
export interface ProjectCode {
  /** The path, relative to the working directory. */
  readonly file: string;
  /** The text of a services file, or null for a program. */
  readonly servicesText: string | null;
  /** Whether `--set` generated the services file, so that a checkout does not have it. */
  readonly isGenerated: boolean;
  /** Whether the services file alone reproduces the run. */
  readonly isScenario: boolean;
}

/** The options of `splitbrain export`. Each format uses the ones that apply to it. */
export interface ExportOptions {
  /**
   * Maximum number of events (ShiViz), messages (Mermaid) or nodes (DOT). Null selects the format's
   * default.
   */
  readonly max: number | null;
  /** The graph that the DOT format draws. */
  readonly graph: 'cone' | 'anomaly' | 'states';
  /** The table that the CSV format writes. */
  readonly table: 'events' | 'history' | 'metrics' | 'states' | 'faults';
  /** The row to focus on: the requested position, or else the violation, or -1. */
  readonly row: number;
  /** A second run of the same scenario for the viewer to compare with, or null. */
  readonly other: RecordedRun | null;
  /**
   * The scenario file that reproduces the run, or null if no file defines its protocol and nodes.
   */
  readonly scenarioText: string | null;
  /** The seed for `scenarioText`. Defaults to the run's. */
  readonly seed?: string;
  /** The user code that the run needs. Undefined for a built-in protocol. */
  readonly project?: ProjectCode | undefined;
  /** Reports omitted data, for printing to stderr. */
  readonly note: (text: string) => void;
}

/**
 * Writes a run in one format. It yields chunks, so that a large run is never held in memory as
 * text.
 */
export type Exporter = (run: RecordedRun, options: ExportOptions) => Iterable<string>;

/** Like {@link Exporter}, but writes each row while the run is still in progress. */
export type RowExporter = (run: RunRows) => Iterable<string>;
