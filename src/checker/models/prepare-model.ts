import { canonicalJson, isNumeric, OK, type History } from '../../history/index.ts';
import { parseNumberFields } from '../recognition/number-fields.ts';
import { selectVariant } from './catalogue.ts';
import { counter, reportingCounter } from './containers.ts';
import { appendStore } from './kv-store.ts';
import { listEntries, log, type LogState } from './log.ts';
import type { Model } from './model.ts';
import { Specification } from './specification.ts';

/** A history and its data type, ready to be checked. */
export interface PreparedModel {
  readonly history: History;
  readonly model: Model;
  /**
   * The model to search and explain with. The fast monitors and their explanations assume an empty
   * collection and a counter of small integers, so any other case is treated like a custom model.
   */
  readonly searched: Model;
}

/** The operation that adds an initial element to each kind of collection. */
const INSERTS: Readonly<Record<string, string>> = {
  set: 'add',
  queue: 'enqueue',
  stack: 'push',
  log: 'append',
};

/**
 * Picks the variant of a data type that fits the history, parses its numbers and applies its
 * initial state.
 */
export function prepareModel(recorded: History, requested: Model): PreparedModel {
  if (requested instanceof Specification)
    return { history: recorded, model: requested, searched: requested };
  const variant = selectVariant(requested, recorded.columns.functions);
  const base = variant === appendStore && isCounterHistory(recorded) ? counter : variant;
  const history = parseNumberFields(recorded, base);
  const { initial } = history.dialect;
  if (base.name in INSERTS && Array.isArray(initial) && initial.length > 0) {
    const model = preload(base, initial);
    return { history, model, searched: Specification.trust(model) };
  }
  const reports = history.columns.fields?.hasMappedResults === true;
  if (base !== counter || (!reports && hasSmallIntegers(history)))
    return { history, model: base, searched: base };
  return {
    history,
    model: base,
    searched: Specification.trust({
      ...(reports ? reportingCounter : counter),
      describeState: String,
    }),
  };
}

function preload(model: Model, elements: readonly unknown[]): Model {
  const insert = { f: INSERTS[model.name]!, process: 0, key: undefined, output: undefined };
  const start = elements.reduce(
    (state, input) => model.step(state, { ...insert, input, outcome: 'ok' }),
    model.init(null),
  );
  const describeState = (state: unknown): string => {
    if (model === log) return canonicalJson(listEntries(state as LogState));
    // A set's state already holds its elements as JSON strings.
    return model.name === 'set' ? `[${(state as string[]).join()}]` : canonicalJson(state);
  };
  return { ...model, init: () => start, telling: () => undefined, describeState };
}

/** Whether the numbers in the history are small enough that no sum of them is rounded. */
function hasSmallIntegers({ columns, values, dialect, length }: History): boolean {
  const limit = Number.MAX_SAFE_INTEGER / (length + 1);
  const isSmall = (value: unknown): boolean =>
    !isNumeric(value) || (Number.isInteger(value) && Math.abs(value as number) <= limit);
  const isSmallCode = (code: number): boolean => isSmall(values.decode(code));
  return (
    isSmall(dialect.initial) &&
    columns.input.every(isSmallCode) &&
    columns.output.every(isSmallCode)
  );
}

/**
 * Whether a key-value history can be checked as counters. A read of 0 rules that out without a
 * numeric initial value, because an unwritten key reads as null.
 */
function isCounterHistory({ columns, dialect, values }: History): boolean {
  const { functions, f, status, output } = columns;
  if (!functions.every((name) => counter.functions.includes(name))) return false;
  const startsAtNumber = typeof dialect.initial === 'number';
  return f.every((name, index) => {
    if (functions[name] === 'add' || status[index] !== OK) return true;
    const count = values.decode(output[index]!);
    return isNumeric(count) && (Number(count) !== 0 || startsAtNumber);
  });
}
