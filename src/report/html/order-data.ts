import { check, MODELS, type CheckOptions, type Model } from '../../checker/index.ts';
import {
  ABSENT,
  canonicalJson,
  History,
  INFO,
  NEVER,
  NO_KEY,
  type HistoryColumns,
} from '../../history/index.ts';
import type { ModelData, OrderData } from './report-data.ts';

/**
 * Longer histories get no linearization order, because finding one costs as much as the check
 * itself.
 */
const MAX_ORDERED_OPERATIONS = 20_000;

export interface HistoryOrders {
  readonly orders: readonly OrderData[];
  readonly culprit: number | null;
}

/**
 * Returns the data that the page needs to replay the model, or null if it is not a built-in model.
 */
export function collectModel(history: History, model: string | Model | null): ModelData | null {
  if (typeof model !== 'string' || !MODELS.some(({ name }) => name === model)) return null;
  const { initial, nilRead, casFail } = history.dialect;
  return { name: model, initial, nilRead, casFail };
}

/**
 * Finds a linearization of the history. If there is none (`core` is not empty), finds one for the
 * operations invoked before the culprit completed. The culprit is the operation of the minimal
 * counterexample that completed last.
 */
export function collectOrders(
  history: History,
  model: string | Model | null,
  core: readonly number[],
  options: Pick<CheckOptions, 'independent'> = {},
): HistoryOrders {
  const culprit = core.length === 0 ? null : findLastCompleted(history, core);
  if (model === null || history.length === 0 || history.length > MAX_ORDERED_OPERATIONS)
    return { orders: [], culprit };
  const selected = culprit === null ? listIndexes(history) : listBeforeCulprit(history, culprit);
  if (selected.length === 0) return { orders: [], culprit };
  const verdict = check(selectOperations(history, selected, culprit), {
    ...options,
    model,
    witness: true,
  });
  const { certificate } = verdict;
  if (certificate?.kind !== 'order') return { orders: [], culprit };
  const orders = certificate.orders
    .filter((order) => order.length > 0)
    .map((order) => order.map((index) => selected[index]!))
    .map((order): OrderData => {
      const key = history.columns.key[order[0]!]!;
      return {
        object: key === NO_KEY ? null : formatKey(history.columns.keys[key]),
        order,
        complete: culprit === null,
      };
    });
  return { orders, culprit };
}

/** Returns a note for the reader if the history is too long to show a linearization. */
export function listOmissions({ length }: History, model: string | Model | null): string[] {
  return model === null || length <= MAX_ORDERED_OPERATIONS
    ? []
    : [
        `linearization not shown: the history has ${length} operations, and the limit is ${MAX_ORDERED_OPERATIONS}`,
      ];
}

function formatKey(key: unknown): string {
  return typeof key === 'string' ? key : canonicalJson(key);
}

function findLastCompleted({ columns }: History, core: readonly number[]): number {
  return core.reduce((last, index) => {
    const [a, b] = [columns.complete[last]!, columns.complete[index]!];
    if (a === NEVER) return index;
    return b !== NEVER && b > a ? index : last;
  });
}

function listIndexes(history: History): number[] {
  return Array.from({ length: history.length }, (_, index) => index);
}

function listBeforeCulprit(history: History, culprit: number): number[] {
  const end = history.columns.complete[culprit]!;
  return listIndexes(history).filter(
    (index) => index !== culprit && history.columns.invoke[index]! < end,
  );
}

/**
 * Returns a history of the selected operations. Those that completed after the culprit get an
 * unknown outcome.
 */
function selectOperations(
  { columns, dialect }: History,
  selected: readonly number[],
  culprit: number | null,
): History {
  const end = culprit === null ? NEVER : columns.complete[culprit]!;
  const open = selected.map(
    (index) => columns.complete[index]! > end && columns.status[index] === 0,
  );
  const ints = (column: Int32Array): Int32Array =>
    Int32Array.from(selected, (index) => column[index]!);
  const floats = (column: Float64Array): Float64Array =>
    Float64Array.from(selected, (index) => column[index]!);
  const cut: HistoryColumns = {
    ...columns,
    process: ints(columns.process),
    f: Uint16Array.from(selected, (index) => columns.f[index]!),
    key: ints(columns.key),
    input: ints(columns.input),
    output: Int32Array.from(selected, (index, at) => (open[at]! ? ABSENT : columns.output[index]!)),
    status: Uint8Array.from(selected, (index, at) => (open[at]! ? INFO : columns.status[index]!)),
    error: Uint16Array.from(selected, (index) => columns.error[index]!),
    invoke: ints(columns.invoke),
    complete: Int32Array.from(selected, (index, at) =>
      open[at]! ? NEVER : columns.complete[index]!,
    ),
    invokeTimeUs: floats(columns.invokeTimeUs),
    completeTimeUs: floats(columns.completeTimeUs),
    timeRestUs: undefined,
    final: undefined,
    // Only a linearization of the selection is wanted, which needs neither.
    precedesFrom: undefined,
    gaps: undefined,
    fields: undefined,
    writtenTimes:
      columns.writtenTimes === undefined
        ? undefined
        : selected.flatMap((index) => columns.writtenTimes!.slice(2 * index, 2 * index + 2)),
    invokeLine: ints(columns.invokeLine),
    completeLine: ints(columns.completeLine),
  };
  return new History(cut, dialect);
}
