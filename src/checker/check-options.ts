import type { Model } from './models/model.ts';
import type { Budget } from './linearizability/search/budget.ts';

/** The options of `check()`. */
export interface CheckOptions {
  /** The one consistency that this function judges data types for. Given by name, it also has a grow-only set or a counter with bounds judged as the data type. */
  readonly consistency?: 'linearizable';
  /** A model by name (`MODEL_TABLE` lists them), or a sequential specification of one's own; default: what the operations tell. */
  readonly model?: string | Model;
  /** The state before the first operation; default: what the history's format says. */
  readonly initial?: unknown;
  /** Whether an ok read of null saw null or tells nothing; default: what the history's format says. */
  readonly nilRead?: 'value' | 'unknown';
  /** What a failed cas means; default: what the history's format says. */
  readonly casFail?: 'no-effect' | 'compare-failed' | 'compare-if-reported' | 'compare-if-said';
  /** Whether values are `[key, value]` pairs of independent objects; default: what the values themselves tell. */
  readonly independent?: boolean;
  /** Of a bank: whether accounts may be below zero. */
  readonly allowNegative?: boolean | undefined;
  readonly budget?: Partial<Budget>;
  /** Also give an order that explains every answer, when there is one. Costs memory in proportion to the history. */
  readonly witness?: boolean;
}
