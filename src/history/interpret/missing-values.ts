import { HistoryError } from '../history-error.ts';
import { History, OK, type HistoryColumns, type UndividedValue } from '../history.ts';
import { ABSENT } from '../value-table.ts';
import { requiresArgument, returnsValue } from './divide-value.ts';

/**
 * Takes a missing argument from the completion, in place. Adds a gap if an operation succeeded
 * without a value that it needs, as happens when `JSON.stringify` omits `undefined`.
 * @throws HistoryError if the result of a transaction omits steps.
 */
export function resolveMissingValues(history: History): History {
  const { columns, dialect } = history;
  const { f, input, output, status, completeLine, gaps = [] } = columns;
  const names = columns.functions.map((name) => name.toLowerCase());
  const needsResult = names.map((name) => returnsValue(name) || name === 'contains');
  const needsArgument = names.map(requiresArgument);
  const undivided = [...(columns.undivided ?? [])];
  let valueless: number | undefined;
  for (let index = 0; index < output.length; index++) {
    const lacksArgument = input[index] === ABSENT && needsArgument[f[index]!]!;
    if (lacksArgument && output[index] !== ABSENT) {
      undivided[index] ??= fromCompletion(output[index]!);
      input[index] = output[index]!;
    }
    if (status[index] !== OK) continue;
    if (output[index] !== ABSENT) requireAllSteps(columns, index);
    else if (lacksArgument || needsResult[f[index]!]!) valueless ??= index;
  }
  const resolved = undivided.length === 0 ? columns : { ...columns, undivided };
  if (valueless === undefined) return new History(resolved, dialect);
  const cause = `the ${names[f[valueless]!]!} on line ${completeLine[valueless]!} succeeded without a value (record null if there was none)`;
  const gap = { missing: 'operations', cause, isByName: true } as const;
  return new History({ ...resolved, gaps: [...gaps, gap] }, dialect);
}

/** Describes an operation whose only value is in its completion. */
export function fromCompletion(value: number): UndividedValue {
  return { input: ABSENT, output: value, value, isInvoked: true };
}

function requireAllSteps(
  { values, input, output, file, completeLine }: HistoryColumns,
  index: number,
): void {
  const request = values.packedNumber(input[index]!);
  if (request === undefined) return;
  const result = values.packedNumber(output[index]!);
  const { steps } = values.transactions;
  if (result !== undefined && steps.at(result).length < steps.at(request).length)
    throw new HistoryError(
      { file, line: completeLine[index]! },
      'the result of this transaction has fewer steps than its invocation',
      'every read and write in both',
      'Repeat the writes in the result, and give each read its value.',
    );
}
