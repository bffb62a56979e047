import type { RecordedRun, RunRows } from '../trace/recorded-run.ts';

/** The file of the user's project that defines a run's protocol. */
export interface ProjectCode {
  /** Relative to the working directory. */
  readonly file: string;
  /** The text of a services file; null for a program. */
  readonly servicesText: string | null;
  /** Whether `--set` generated the services file, so that a checkout does not have it. */
  readonly isGenerated: boolean;
  /** Whether the services file alone reproduces the run. */
  readonly isScenario: boolean;
}

/** What a person may ask of an export; a format takes what concerns it. */
export interface ExportOptions {
  /** At most so many events (ShiViz), messages (Mermaid) or nodes (DOT); null: as many as the format stands. */
  readonly max: number | null;
  /** DOT: what to draw. */
  readonly graph: 'cone' | 'anomaly' | 'states';
  /** CSV: which table. */
  readonly table: 'events' | 'history' | 'metrics' | 'states' | 'faults';
  /** The row it is about: of the place asked for, else of the violation; -1: neither. */
  readonly row: number;
  /** Another run of the same scenario, to be compared with by the reader of the format; null: none. */
  readonly other: RecordedRun | null;
  /** The scenario file that repeats the run; null: its protocol and nodes are people's own, no file has them. */
  readonly scenarioText: string | null;
  /** The user's code that the run needs; absent for a built-in protocol. */
  readonly project?: ProjectCode | undefined;
  /** Told, for stderr, what was left out. */
  readonly note: (text: string) => void;
}

/** Writes a run in one format, piece by piece: a large run is never held as text. */
export type Exporter = (run: RecordedRun, options: ExportOptions) => Iterable<string>;

/** The same, but each row as it comes: the run may still go on. */
export type RowExporter = (run: RunRows) => Iterable<string>;
