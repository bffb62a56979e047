import type { Fact } from '../../../util/index.ts';
import type { NodeId } from '../../../sim/index.ts';

/**
 * The numbers that a run measures. `run -v` prints them and a scenario's `require:` can bound them.
 *
 * @example
 * metrics: {
 *   definitions: { retries: { unit: 'count', description: 'requests that were sent again' } },
 *   measure: (monitor) => ({ retries: monitor.retries }),
 * }
 */
export interface ProtocolMetrics<Monitor = unknown> {
  /** The metrics in display order. Names are lowercase with dashes, such as `in-doubt-max`. */
  readonly definitions: MetricDefinitions;
  /** Returns a value for each definition. */
  measure(monitor: Monitor): MetricValues;
  /** Returns values over time for each node, which the HTML report plots. */
  series?(monitor: Monitor): readonly FigureSeries[];
}

/** The unit and the meaning of a metric. */
export interface MetricDefinition {
  readonly unit: Figure['unit'];
  /** The measured quantity, as a lowercase phrase. */
  readonly description: string;
  /** The direction in which values improve. @defaultValue Lower values are better. */
  readonly better?: 'high' | 'neither';
}

type MetricDefinitions = Readonly<Record<string, MetricDefinition>>;

export type MetricValues<Definitions = MetricDefinitions> = Readonly<
  Record<keyof Definitions, number>
>;

/** The value of one metric in one run. */
export interface Figure {
  readonly name: string;
  readonly unit: 'us' | 'count' | 'percent';
  readonly value: number;
}

/** A metric as `list` prints it. */
export interface FigureDefinition extends Pick<Figure, 'name' | 'unit'> {
  /** The measured quantity, as a lowercase phrase. */
  readonly sentence: string;
  /** `name` and `sentence` as data, if they contain the name of a node or a key. @internal */
  readonly facts?: { readonly name: Fact; readonly sentence: Fact };
  /** The precondition for the metric to have a value. Completes the phrase "it needs ...". */
  readonly needs?: string;
  /** The direction in which values improve. @defaultValue Lower values are better. */
  readonly better?: 'high' | 'neither';
}

/** A time series for each node. A value holds until the next point. */
export interface FigureSeries {
  /** The title in the report. */
  readonly name: string;
  readonly unit: Figure['unit'];
  /** Whether the values are events per second. Charts show a rate's mean, and otherwise the peak. */
  readonly isRate?: boolean;
  readonly nodes: readonly {
    readonly node: NodeId;
    readonly points: readonly (readonly [timeUs: number, value: number])[];
  }[];
}
