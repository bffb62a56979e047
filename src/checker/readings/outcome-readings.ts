// An unused field may say that an operation failed, although the record counts as a success.

import {
  changeOutcomes,
  findDefaultRole,
  formatWord,
  isError,
  OK,
  parseOutcome,
  parseSuccess,
  type History,
  type Status,
  type UnusedField,
} from '../../history/index.ts';
import { readMissedDeletes } from '../recognition/not-found.ts';
import { ACQUIRES } from '../recognition/unused-input.ts';
import { findAccesses } from './accesses.ts';
import {
  describeRole,
  formatStatusOption,
  getLabel,
  hasResult,
  listOperationCells,
  listQueries,
  type Reading,
} from './reading.ts';

/** @standard RFC 9110 and the IANA registry, with nginx's 499 */
const HTTP_STATUS = /^(?:20[0-8]|4[01]\d|42[1-9]|431|451|499|50\d|51[01])$/;
/** With more values, a field is only tried as an error, a key or a condition. */
const MAX_STATUSES = 32;
/** The number of values up to which each is tried as the one that means success. */
const MAX_OUTCOMES = 4;
/** Up to this many writes, it shows nothing whether they were read. */
const MAX_FEW_WRITES = 2;
/** Refused writes are read at least this many times less often than the others. */
const MIN_READ_RATIO = 4;

/** One unused field, among the operations that count as successes. */
interface Column {
  readonly history: History;
  readonly field: UnusedField;
  readonly cells: Float64Array;
  /** The value of each distinct cell. It is undefined for some if there are many. */
  readonly labels: ReadonlyMap<number, unknown>;
}

/** @param normalize Returns the history as the model reads it. */
export function listOutcomeReadings(
  recorded: History,
  unusedFields: readonly UnusedField[],
  normalize: (history: History) => History,
): Reading[] {
  const { status } = recorded.columns;
  if (unusedFields.length === 0) return [];
  const history = normalize(recorded);
  return unusedFields.flatMap((field) => {
    const cells = listOperationCells(field).map((cell, index) =>
      status[index] === OK ? cell : NaN,
    );
    const labels = new Map<number, unknown>();
    for (const cell of cells) if (!Number.isNaN(cell)) labels.set(cell, getLabel(field, cell));
    const column = { history, field, cells, labels };
    if (labels.size === 0) return [];
    if (findDefaultRole(field.name) === 'error') return [readAsError(column, 'likely')];
    if (labels.size > MAX_STATUSES) return guessError(column);
    return readAsStatus(column) ?? [...guessError(column), ...guessOutcomes(column)];
  });
}

/** Reads the values as a status column would be read. Returns undefined if they are no statuses. */
function readAsStatus(column: Column): Reading[] | undefined {
  const isUsual = findDefaultRole(column.field.name) === 'status';
  const values = [...column.labels.values()];
  const hasSuccessWord = values.some(
    (value) => typeof value === 'string' && isStatus(value) && parseStatus(value) === 'ok',
  );
  if (!isUsual && !hasSuccessWord && !values.every(isStatus)) return undefined;
  const hasZeroFailure = values.includes(1);
  const guess = (value: unknown): Status =>
    value === 0 && !hasZeroFailure ? 'ok' : (parseSuccess(value) ?? 'fail');
  const guessed = new Map(
    values
      .filter((value) => parseStatus(value) === undefined)
      .map((value) => [value, guess(value)]),
  );
  return [createStatusReading(column, guessed, 'likely')];
}

const parseStatus = (value: unknown): Status | undefined =>
  typeof value === 'number' && !HTTP_STATUS.test(String(value))
    ? undefined
    : parseOutcome(value, '');

/** `true` and `yes` are none, because they may as well answer whether something went wrong. */
export const isStatus = (value: unknown): boolean =>
  parseStatus(value) !== undefined && !isYesOrNo(value);

const isYesOrNo = (value: unknown): boolean => /^(?:true|false|yes|no)$/i.test(String(value));

/** Tries the values that may mean success, where nothing is known about them. */
function guessOutcomes(column: Column): Reading[] {
  const { history, cells, labels } = column;
  const isQuery = listQueries(history);
  const proven = new Set<number>();
  const counts = new Map<number, number>();
  cells.forEach((cell, index) => {
    if (Number.isNaN(cell)) return;
    if (isQuery[history.columns.f[index]!]! && hasResult(history, index)) proven.add(cell);
    else counts.set(cell, (counts.get(cell) ?? 0) + 1);
  });
  const suspects = [...counts.keys()]
    .filter((cell) => !proven.has(cell))
    .sort((a, b) => counts.get(b)! - counts.get(a)!);
  const values = [...labels.values()];
  // A number that is new in each grant is a token.
  const isLock = history.columns.functions.some((name) => ACQUIRES.includes(name));
  if (isLock && values.every((value) => Number(value) > 0 && counts.get(Number(value)) === 1))
    return [];
  const isCode = values.every(isYesOrNo) || (labels.has(0) && values.every(Number.isInteger));
  return [NaN, ...suspects.slice(0, MAX_OUTCOMES)].flatMap((success): Reading[] => {
    const failures = new Set(suspects.filter((cell) => cell !== success));
    if (failures.size === 0) return [];
    const compared = compareWrites(history, (index) => failures.has(cells[index]!));
    const isFew =
      isCode &&
      compared.refused > 0 &&
      compared.refused <= Math.min(MAX_FEW_WRITES, compared.others);
    const outcomes = new Map(
      [...labels].map(([cell, value]) => [value, failures.has(cell) ? 'fail' : 'ok'] as const),
    );
    const support = compared.isRarelyRead || isFew ? 'plausible' : 'possible';
    return [
      { ...createStatusReading(column, outcomes, support), needsKnownStart: compared.others === 0 },
    ];
  });
}

/** A field that only some operations have may be their error. */
function guessError(column: Column): Reading[] {
  const { history, cells } = column;
  const { f, status } = history.columns;
  const isMarked = (index: number): boolean => !Number.isNaN(cells[index]);
  const names = new Set(f.filter((_, index) => isMarked(index)));
  const isSparse = f.some(
    (name, index) => names.has(name) && status[index] === OK && !isMarked(index),
  );
  return isSparse ? [readAsError(column, 'possible')] : [];
}

/** Counts the successful writes, and compares how often the refused ones and the others were read. */
function compareWrites(
  history: History,
  isRefused: (index: number) => boolean,
): { readonly refused: number; readonly others: number; readonly isRarelyRead: boolean } {
  const { f, key, status } = history.columns;
  const { listStored, listObserved } = findAccesses(history);
  const isQuery = listQueries(history);
  const observed = new Set<string>();
  for (let index = 0; index < history.length; index++)
    for (const code of listObserved(index)) observed.add(`${key[index]!} ${code}`);
  const [refused, others] = [
    { all: 0, read: 0 },
    { all: 0, read: 0 },
  ];
  for (let index = 0; index < history.length; index++) {
    if (status[index] !== OK || isQuery[f[index]!]!) continue;
    const counts = isRefused(index) ? refused : others;
    counts.all++;
    if (listStored(index).some((code) => observed.has(`${key[index]!} ${code}`))) counts.read++;
  }
  // One is added, so that a few writes that happen not to be read are no evidence.
  const isRarelyRead =
    others.all > 0 && MIN_READ_RATIO * (refused.read + 1) * others.all <= others.read * refused.all;
  return { refused: refused.all, others: others.all, isRarelyRead };
}

/** @param guessed The outcomes of the values that are not read as a status column reads them. */
function createStatusReading(
  column: Column,
  guessed: ReadonlyMap<unknown, Status>,
  support: Reading['support'],
): Reading {
  const statuses = [...guessed]
    .filter(([value, outcome]) => parseOutcome(value, '') !== outcome)
    .map(([value, outcome]) => formatStatusOption(formatWord(value), outcome));
  const reading = createReading(
    column,
    'status',
    support,
    (value) =>
      guessed.get(value) ??
      (/^(?:404|410)/.test(String(value)) ? 'not-found' : parseOutcome(value, '')!),
  );
  return { ...reading, options: [...reading.options, ...statuses] };
}

function readAsError(column: Column, support: Reading['support']): Reading {
  return createReading(column, 'error', support, (value) =>
    value === undefined || isError(value) ? 'info' : 'ok',
  );
}

function createReading(
  { field, cells, labels }: Column,
  role: 'status' | 'error',
  support: Reading['support'],
  toOutcome: (value: unknown) => Status | 'not-found',
): Reading {
  const outcomes = new Map([...labels].map(([cell, value]) => [cell, toOutcome(value)]));
  return {
    ...describeRole(field, role),
    support,
    apply: (history) =>
      [...outcomes.values()].every((outcome) => outcome === 'ok')
        ? history
        : readMissedDeletes(
            changeOutcomes(history, (index) => {
              const outcome = outcomes.get(cells[index]!);
              return outcome === 'ok' ? undefined : outcome;
            }),
          ),
  };
}
