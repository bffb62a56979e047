// The readers do not know the model, so they go by the names of the built-in operations. This file
// takes those decisions again for a user's own model, from what the model does.

import {
  ABSENT,
  FAIL,
  fromCompletion,
  History,
  NULL_VALUE,
  OK,
  type HistoryGap,
  type UndividedValue,
} from '../../history/index.ts';
import type { CheckOptions } from '../check-options.ts';
import { isOwnModel, Specification } from '../models/specification.ts';
import { readMissedDeletes } from './not-found.ts';
import { isQuery, probeModel, type OperationTraits } from './probe-model.ts';

type Options = Pick<CheckOptions, 'model' | 'initial' | 'nilRead'>;

/** Returns the history as its model reads it, which may be a user's own. */
export function readForModel(recorded: History, options: Options): History {
  const model = typeof options.model === 'object' ? Specification.of(options.model) : undefined;
  if (!isOwnModel(model)) return readMissedDeletes(recorded);
  const history = recorded.withDialect({
    ...('initial' in options && { initial: options.initial }),
    nilRead: options.nilRead ?? 'value',
  });
  const divided = divideValues(history, model);
  const gaps = [
    ...(history.columns.gaps ?? []).filter(({ isByName }) => isByName !== true),
    ...findMissingResult(divided, model),
  ];
  return new History({ ...divided.columns, gaps }, history.dialect);
}

function divideValues(history: History, model: Specification): History {
  const { columns, dialect } = history;
  const { functions, f } = columns;
  const undivided = Array.from(columns.output, (result, index) => {
    const lacksArgument = columns.input[index] === ABSENT && result !== ABSENT;
    return columns.undivided?.[index] ?? (lacksArgument ? fromCompletion(result) : undefined);
  });
  if (undivided.every((one) => one === undefined)) return history;
  const [input, output] = [Int32Array.from(columns.input), Int32Array.from(columns.output)];
  const status = Uint8Array.from(columns.status);
  const divided = new History({ ...columns, input, output, status, undivided: undefined }, dialect);
  // The probe needs states, and only arguments lead to them.
  undivided.forEach((one, index) => {
    if (one === undefined) return;
    [input[index], output[index]] = [isEmpty(one.input, one) ? one.value : one.input, one.output];
  });
  const probed = probeModel(model, divided);
  undivided.forEach((one, index) => {
    if (one === undefined) return;
    const traits = probed.get(functions[f[index]!]!)!;
    [input[index], output[index]] = divide(one, traits);
    if (one.isNotFound !== true) return;
    [status[index], output[index]] = canFindNothing(traits) ? [OK, NULL_VALUE] : [FAIL, ABSENT];
  });
  return divided;
}

/** Returns the argument and the result. The value only fills a place that the record left empty. */
function divide(recorded: UndividedValue, traits: OperationTraits): [number, number] {
  const { input, output, value, isInvoked = false } = recorded;
  const isArgument = isInvoked
    ? traits.needsArgument
    : traits.takesArgument || !traits.checksResult;
  if (isEmpty(input, recorded) && isArgument) return [value, output];
  const isResult = value === NULL_VALUE ? canFindNothing(traits) : value !== input;
  return [input, isEmpty(output, recorded) && isResult ? value : output];
}

/** An empty cell is read as null. */
function isEmpty(code: number, { value }: UndividedValue): boolean {
  return code === ABSENT || (code === NULL_VALUE && value !== ABSENT);
}

function canFindNothing(traits: OperationTraits): boolean {
  return isQuery(traits) || (traits.checksResult && traits.canReturnNull);
}

/**
 * `JSON.stringify` omits `undefined`, and a model accepts any missing result. That hides a wrong one
 * if the operation is a query, or has a result elsewhere in the history.
 */
function findMissingResult(history: History, model: Specification): HistoryGap[] {
  const { functions, f, status, output, completeLine } = history.columns;
  const firstWithout = new Map<number, number>();
  const withResult = new Set<number>();
  for (let index = 0; index < history.length; index++) {
    if (status[index] !== OK) continue;
    if (output[index] !== ABSENT) withResult.add(f[index]!);
    else if (!firstWithout.has(f[index]!)) firstWithout.set(f[index]!, index);
  }
  if (firstWithout.size === 0) return [];
  const probed = probeModel(model, history);
  for (const [code, index] of firstWithout) {
    const name = functions[code]!;
    const traits = probed.get(name)!;
    const needsResult = withResult.has(code) ? traits.checksResult : isQuery(traits);
    if (!needsResult || traits.checksMissingResult) continue;
    const place = completeLine[index]! > 0 ? `on line ${completeLine[index]!}` : `#${index}`;
    const cause = `the ${name} ${place} succeeded without a result, which the model would check (record null if there was none; in a row, name it "output")`;
    return [{ missing: 'operations', cause }];
  }
  return [];
}
