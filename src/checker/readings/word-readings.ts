// The text of an error or a result may state an outcome that the status does not: `NoSuchKey` and
// `None` may mean a missing key, `NOT_STORED` a refused write, and the error of a failed write that
// its client stopped waiting.

import {
  changeOutcomes,
  countUnwrittenValues,
  FAIL,
  findFailureOutcome,
  findWordOutcome,
  formatWord,
  groupUncheckedResults,
  INFO,
  isError,
  isStandardError,
  OK,
  parseOutcome,
  readAsNull,
  saysNotFound,
  type History,
  type UnusedField,
  type WordOutcome,
} from '../../history/index.ts';
import { addToGroup, isRecord } from '../../util/index.ts';
import { isFailedComparison } from '../models/register.ts';
import { READS } from '../recognition/independent-keys.ts';
import { readMissedDeletes } from '../recognition/not-found.ts';
import { OVERWRITES } from './accesses.ts';
import {
  describeRole,
  formatStatusOption,
  getLabel,
  listOperationCells,
  listQueries,
  type Reading,
} from './reading.ts';
import { COUNTS } from './role-readings.ts';

/** More errors, such as those that contain a key, are tried all at once. */
const MAX_ERRORS = 6;
/** The start of a longer error, such as a stack trace, stands for it in an option. */
const MAX_ERROR_LENGTH = 60;
const MAX_NULL_WORDS = 3;
/** With more words, the results of updates are data, and only the rarest are tried. */
const MAX_RESULT_WORDS = 8;

function shortenError(text: string): string {
  const start = text.split(/[\r\n]/, 1)[0]!.slice(0, MAX_ERROR_LENGTH);
  return start === text ? text : `${start}*`;
}

function readAs(outcome: WordOutcome, operations: readonly number[]): Reading['apply'] {
  const selected = new Set(operations);
  return (history) =>
    readMissedDeletes(
      changeOutcomes(history, (index) => (selected.has(index) ? outcome : undefined)),
    );
}

/**
 * Tries the updates that failed with an error, also one in an unused field, as having an unknown
 * outcome. One reading covers all errors, because a history may need several of them to pass.
 */
export function listFailureReadings(history: History, fields: readonly UnusedField[]): Reading[] {
  const { f, status, error, errors, functions, fields: use } = history.columns;
  if (use!.errorsOfUncertainFailures.size === 0) return [];
  const isUncertain = errors.map((text) => use!.errorsOfUncertainFailures.has(text));
  const isRead = functions.map((name) => READS.includes(name.toLowerCase()));
  const failed: number[] = [];
  for (let index = 0; index < history.length; index++)
    if (status[index] === FAIL && isUncertain[error[index]!]! && !isRead[f[index]!]!)
      failed.push(index);
  const ofFields = fields.flatMap((field) => {
    const cells = listOperationCells(field);
    const onSuccess = new Set(cells.filter((_, index) => status[index] === OK));
    onSuccess.delete(NaN);
    // Successes have no error, or one placeholder for it.
    if (onSuccess.size > 1) return [];
    const marked = failed.filter(
      (index) => error[index] === 0 && !Number.isNaN(cells[index]) && !onSuccess.has(cells[index]!),
    );
    const getText = (index: number): string => formatWord(getLabel(field, cells[index]!) ?? '*');
    const role = describeRole(field, 'error');
    return tryFailures(history, marked, getText).map((reading) => ({
      ...reading,
      ...role,
      options: [...role.options, ...reading.options],
      parts: [],
    }));
  });
  return [...tryFailures(history, failed, (index) => errors[error[index]!]!), ...ofFields];
}

function tryFailures(
  history: History,
  failed: readonly number[],
  getText: (index: number) => string,
): Reading[] {
  const createReading = (words: readonly string[], operations: readonly number[]): Reading => ({
    subject: 'failures',
    options: words.map((word) => formatStatusOption(word, 'info')),
    defaultOptions: words.map((word) => formatStatusOption(word, 'fail')),
    support: 'plausible',
    isWeaker: true,
    apply: readAs('info', operations),
  });
  const byWord = new Map<string, number[]>();
  for (const [text, operations] of Map.groupBy(failed, getText)) {
    // `compare` is the documented error of a `cas`, and `failed` only repeats the status.
    const isOpen = isError(text) && text !== 'compare' && parseOutcome(text, '') !== 'fail';
    if (isOpen && findFailureOutcome(history, text) === undefined)
      for (const index of operations) addToGroup(byWord, shortenError(text), index);
  }
  if (byWord.size === 0) return [];
  const all = [...byWord.values()].flat();
  if (byWord.size > MAX_ERRORS) return [createReading(['*'], all)];
  const parts = [...byWord].map(([word, operations]) => createReading([word], operations));
  return parts.length === 1 ? parts : [{ ...createReading([...byWord.keys()], all), parts }];
}

/** Tries the errors of operations that did not succeed, also those in unused fields. */
export function listErrorReadings(history: History, fields: readonly UnusedField[]): Reading[] {
  const { status, error, errors, fields: use } = history.columns;
  if (use!.isOwnExport) return [];
  const isOpen = errors.map(
    (text, code) =>
      code === 0 || !(isStandardError(text) || findWordOutcome(history, text, true) !== undefined),
  );
  if (fields.length === 0 && !isOpen.includes(true, 1)) return [];
  const failed: number[] = [];
  for (let index = 0; index < history.length; index++)
    if (status[index] !== OK && isOpen[error[index]!]!) failed.push(index);
  const ofFields = fields.flatMap((field) => {
    const cells = listOperationCells(field);
    const onSuccess = new Set(cells.filter((_, index) => status[index] === OK)).add(NaN);
    const role = describeRole(field, onSuccess.size > 1 ? 'status' : 'error');
    const getText = (index: number): string => {
      const text = formatWord(getLabel(field, cells[index]!) ?? '*');
      return onSuccess.has(cells[index]!) || isStandardError(text) ? '' : text;
    };
    return tryErrors(history, failed, getText).map((reading) => ({
      ...reading,
      options: [...role.options, ...reading.options],
      defaultOptions: role.defaultOptions,
    }));
  });
  return [...tryErrors(history, failed, (index) => errors[error[index]!]!), ...ofFields];
}

function tryErrors(
  history: History,
  failed: readonly number[],
  getText: (index: number) => string,
): Reading[] {
  const { columns, dialect } = history;
  const { f, status } = columns;
  const names = columns.functions.map((name) => name.toLowerCase());
  const queries = listQueries(history);
  const byText = new Map<string, number[]>();
  for (const index of failed) if (getText(index) !== '') addToGroup(byText, getText(index), index);
  const listOutcomes = (text: string, operations: readonly number[]): WordOutcome[] => {
    const some = (test: (name: string, index: number) => boolean): boolean =>
      operations.some((index) => test(names[f[index]!]!, index));
    const mayHaveFailed =
      columns.fields!.errorsWithoutStatus.has(text) &&
      some((_, index) => status[index] === INFO && !queries[f[index]!]!);
    // A plain write does not depend on the data, so its error says nothing about it.
    const isFinding = !some((name) => OVERWRITES.includes(name));
    const mayBeMissing = some(
      (name, index) =>
        queries[f[index]!]! ||
        (name === 'delete' && !(status[index] === FAIL && saysNotFound(text))),
    );
    const mayMismatch =
      dialect.casFail === 'compare-if-reported' &&
      some(
        (name, index) =>
          name === 'cas' && !(status[index] === FAIL && isFailedComparison(text, dialect)),
      );
    const finding = mayBeMissing ? 'not-found' : mayMismatch ? 'mismatch' : undefined;
    return [
      ...(isFinding && finding ? [finding] : []),
      ...(mayHaveFailed ? ['fail'] : []),
    ] as WordOutcome[];
  };
  const byOutcome = new Map<WordOutcome, (readonly [text: string, operations: number[]])[]>();
  for (const group of byText)
    for (const outcome of listOutcomes(...group)) addToGroup(byOutcome, outcome, group);
  return [...byOutcome].flatMap(([outcome, groups]) =>
    (groups.length > MAX_ERRORS ? [['*', groups.flatMap(([, own]) => own)] as const] : groups).map(
      ([text, operations]): Reading => {
        const word = shortenError(text);
        const isFail = word !== '*' && operations.every((index) => status[index] === FAIL);
        return {
          subject: 'errors',
          options: [formatStatusOption(word, outcome)],
          defaultOptions: [formatStatusOption(word, isFail ? 'fail' : 'info')],
          support: 'plausible',
          isStricter: true,
          apply: readAs(outcome, operations),
        };
      },
    ),
  );
}

/**
 * Tries each word that successful updates returned as a refusal.
 * @param hasEnvelopes Whether the members of objects are already tried as fields.
 */
export function listResultReadings(history: History, hasEnvelopes: boolean): Reading[] {
  const { columns, values } = history;
  // A text with a digit, or a larger number, names a version or a position.
  const isWord = (value: unknown): boolean =>
    typeof value === 'string'
      ? !/^(?:\S*\d\S*)?$/.test(value) && parseOutcome(value, '') !== 'ok'
      : value === false || value === 0;
  const byWord = new Map<string, number[]>();
  for (const [code, operations] of groupUncheckedResults(history)) {
    const result = values.decode(code);
    if (typeof result === 'number' && result > 0) continue;
    if (findWordOutcome(history, formatWord(result)) !== undefined) continue;
    const words = isRecord(result)
      ? Object.entries(hasEnvelopes ? {} : result)
          .filter(([, value]) => isWord(value))
          .map(([name, value]) => `*${formatWord({ [name]: value }).slice(1, -1)}*`)
      : [result].filter(isWord).map(formatWord);
    // The models check the count of an `add`, and whether a `cas` or an update of a set returned false.
    const isChecked = (index: number): boolean =>
      CHECKED_RESULTS[typeof result]?.includes(
        columns.functions[columns.f[index]!]!.toLowerCase(),
      ) === true;
    for (const word of words)
      for (const index of operations) if (!isChecked(index)) addToGroup(byWord, word, index);
  }
  return [...byWord]
    .sort(([, a], [, b]) => a.length - b.length)
    .slice(0, MAX_RESULT_WORDS)
    .map(([word, operations]) => ({
      subject: `result ${word}`,
      options: [formatStatusOption(word, 'fail')],
      defaultOptions: [formatStatusOption(word, 'ok')],
      support: 'possible',
      apply: readAs('fail', operations),
    }));
}

const CHECKED_RESULTS: Readonly<Record<string, readonly string[]>> = {
  boolean: ['cas', 'add', 'insert', 'remove', 'delete'],
  number: ['add', 'append', 'enqueue', 'push', 'acquire', 'lock'],
};

/**
 * Tries the most common results that no operation wrote as null.
 * @param core The counterexample. If it has no such result, null cannot explain it.
 */
export function listNullReadings(history: History, core: readonly number[] | undefined): Reading[] {
  if (core !== undefined && countUnwrittenValues(history, core).size === 0) return [];
  const hasSums = history.columns.functions.some((name) => COUNTS.includes(name.toLowerCase()));
  const { functions, f, input } = history.columns;
  // Appends build texts that no single operation wrote.
  const isAppended = (text: string): boolean =>
    functions.some((name) => name.toLowerCase() === 'append') &&
    input.some((code, index) => {
      const piece = history.values.decode(code);
      const isAppend = functions[f[index]!]!.toLowerCase() === 'append';
      return isAppend && typeof piece === 'string' && piece !== '' && text.endsWith(piece);
    });
  const mayBeNull = (value: unknown): boolean =>
    typeof value === 'string'
      ? !/^-?\d/.test(value)
      : value === false || (!hasSums && (value === 0 || value === -1));
  const inCore = countUnwrittenValues(history, core ?? []);
  return [...countUnwrittenValues(history)]
    .filter(([value]) => mayBeNull(value) && !findWordOutcome(history, formatWord(value)))
    .sort(([a, m], [b, n]) => Number(inCore.has(b)) - Number(inCore.has(a)) || n - m)
    .slice(0, MAX_NULL_WORDS)
    .filter(([value]) => typeof value !== 'string' || !isAppended(value))
    .map(([value]) => ({
      subject: `null ${formatWord(value)}`,
      options: [formatStatusOption(formatWord(value), 'not-found')],
      defaultOptions: [formatStatusOption(formatWord(value), 'ok')],
      support: 'possible',
      apply: (other) => readAsNull(other, [value]),
    }));
}
