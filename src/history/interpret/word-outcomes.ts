// An error's text or a result may state an outcome in the recorded system's own words, such as
// `NoSuchKey` or `None`. This file applies what `--status` says about them. The checker tries the
// words that have no meaning yet with the same functions.

import { escapePattern, getOrCreate, isPair } from '../../util/index.ts';
import { canonicalJson } from '../canonical-json.ts';
import { isStandardError } from '../fields/status.ts';
import { reorderColumns } from '../formats/positions-by-time.ts';
import { FAIL, History, INFO, NEVER, OK, type WordOutcome } from '../history.ts';
import { NameTable } from '../name-table.ts';
import { ABSENT, NULL_VALUE } from '../value-table.ts';
import { returnsValue } from './divide-value.ts';
import { isReadStep } from './transaction-values.ts';

const STATUS_CODES = { ok: OK, fail: FAIL, info: INFO };
/** No built-in model checks the results of these, except for a token and a `cas` that returned false. */
const UNCHECKED_RESULTS: readonly string[] = [
  ...['write', 'put', 'w', 'set', 'cas', 'delete', 'append', 'enqueue', 'push'],
  ...['add', 'insert', 'remove', 'acquire', 'lock', 'release', 'unlock'],
];

export const formatWord = (value: unknown): string =>
  typeof value === 'string' && value !== '' ? value : canonicalJson(value);

export const normalizeWord = (text: string): string => text.replace(/^:/, '').toLowerCase();

/** Returns what `--status` says about a text. The longest pattern wins, and `*` alone matches only errors. */
export function findWordOutcome(
  { columns: { fields } }: History,
  text: string,
  isError = false,
): WordOutcome | undefined {
  const [words, word] = [fields!.wordOutcomes, normalizeWord(text)];
  const matches = (pattern: string): boolean =>
    pattern === '*'
      ? isError && !isStandardError(text)
      : pattern.includes('*') &&
        new RegExp(`^${pattern.split('*').map(escapePattern).join('.*')}$`, 's').test(word);
  const [pattern = ''] = [...words.keys()].filter(matches).sort((a, b) => b.length - a.length);
  return words.get(word) ?? words.get(pattern);
}

const isFinding = (outcome: WordOutcome | undefined): boolean =>
  outcome === 'not-found' || outcome === 'mismatch';

/** Returns what `--status` says about the error of a failure that may have taken effect. */
export function findFailureOutcome(history: History, text: string): WordOutcome | undefined {
  const other = history.columns.fields!.wordOutcomes.get('*');
  return (
    findWordOutcome(history, text) ?? (other === 'fail' || other === 'info' ? other : undefined)
  );
}

/** Applies `--status` to the errors and the results. */
export function applyWordOutcomes(history: History): History {
  const { columns, values } = history;
  const { wordOutcomes, errorsWithoutStatus, errorsOfUncertainFailures } = columns.fields!;
  if (wordOutcomes.size === 0) return history;
  const ofErrors = columns.errors.map((text, code) => {
    if (code === 0) return undefined;
    const outcome = findWordOutcome(history, text, true);
    // `*` alone replaces a recorded status only with what the operation found.
    return isFinding(outcome) || errorsWithoutStatus.has(text)
      ? outcome
      : findWordOutcome(history, text);
  });
  const ofFailures = columns.errors.map(
    (text, code) =>
      ofErrors[code] ??
      (code !== 0 && errorsOfUncertainFailures.has(text)
        ? findFailureOutcome(history, text)
        : undefined),
  );
  const ofResults = new Map<number, WordOutcome | undefined>();
  for (const [code, operations] of groupUncheckedResults(history)) {
    const outcome = findWordOutcome(history, formatWord(values.decode(code)));
    for (const index of operations) ofResults.set(index, outcome);
  }
  const changed = changeOutcomes(history, (index) =>
    columns.status[index] === OK
      ? ofResults.get(index)
      : (columns.status[index] === FAIL ? ofFailures : ofErrors)[columns.error[index]!],
  );
  if (![...wordOutcomes.values()].includes('not-found')) return changed;
  const missing = [...countUnwrittenValues(changed).keys()].filter(
    (value) => findWordOutcome(history, formatWord(value)) === 'not-found',
  );
  return missing.length === 0 ? changed : readAsNull(changed, missing);
}

/** Groups the successful updates by their result, unless that is null or a written value. */
export function groupUncheckedResults({ columns }: History): Map<number, number[]> {
  const { f, status, input, output } = columns;
  const isUnchecked = columns.functions.map((name) =>
    UNCHECKED_RESULTS.includes(name.toLowerCase()),
  );
  const groups = new Map<number, number[]>();
  for (let index = 0; index < f.length; index++) {
    const code = output[index]!;
    if (code === input[index] || code === ABSENT || code === NULL_VALUE) continue;
    if (status[index] === OK && isUnchecked[f[index]!]!)
      getOrCreate(groups, code, () => []).push(index);
  }
  if (groups.size > 0) for (const code of input) groups.delete(code);
  return groups;
}

/** Gives operations other outcomes. `not-found` and `mismatch` change only those that can find that. */
export function changeOutcomes(
  history: History,
  getOutcome: (index: number) => WordOutcome | undefined,
): History {
  const { columns, dialect, values } = history;
  const { recordedTimes } = columns;
  const names = columns.functions.map((name) => name.toLowerCase());
  const [status, output] = [Uint8Array.from(columns.status), Int32Array.from(columns.output)];
  const [error, errors] = [Uint16Array.from(columns.error), new NameTable([...columns.errors])];
  const [complete, precedesFrom] = [
    Int32Array.from(columns.complete),
    columns.precedesFrom?.slice(),
  ];
  const undivided = columns.undivided && [...columns.undivided];
  const fail = (index: number, code: number): void => {
    status[index] = FAIL;
    error[index] = errors.index(`${code} ${columns.errors[error[index]!]!}`.trim());
  };
  let hasNewEnds = false;
  for (let index = 0; index < history.length; index++) {
    const [outcome, name] = [getOutcome(index), names[columns.f[index]!]!];
    const wasUnknown = status[index] === INFO;
    if (outcome === undefined || (wasUnknown && !Number.isFinite(recordedTimes?.complete[index])))
      continue;
    if (outcome !== 'not-found' && outcome !== 'mismatch') status[index] = STATUS_CODES[outcome];
    else if (name === 'cas') {
      const pair = values.decode(columns.input[index]!);
      if (outcome === 'mismatch' || (isPair(pair) && pair[0] !== null)) fail(index, 412);
    } else if (outcome === 'not-found' && returnsValue(name)) {
      [status[index], output[index], error[index]] = [OK, NULL_VALUE, 0];
      if (undivided !== undefined) undivided[index] = undefined;
    } else if (outcome === 'not-found' && (name === 'delete' || status[index] === OK))
      fail(index, 404);
    if (wasUnknown === (status[index] === INFO)) continue;
    hasNewEnds ||= wasUnknown;
    // `reorderColumns` replaces the provisional end.
    complete[index] = wasUnknown ? columns.invoke[index]! + 1 : NEVER;
    if (precedesFrom !== undefined) precedesFrom[index] = complete[index]!;
  }
  const changed = {
    ...columns,
    ...{ status, output, error, errors: errors.names, complete, precedesFrom, undivided },
  };
  return new History(hasNewEnds ? reorderColumns(changed, recordedTimes!) : changed, dialect);
}

/** Lists the scalars of a value, which may be a transaction or a `[key value]` pair. */
function listLeaves(value: unknown): unknown[] {
  if (Array.isArray(value))
    return isReadStep(value) ? listLeaves(value[2]) : value.flatMap(listLeaves);
  return value === undefined || typeof value === 'object' ? [] : [value];
}

/** Counts how often operations saw each value that none wrote. */
export function countUnwrittenValues(
  { columns, values }: History,
  operations: Iterable<number> = columns.f.keys(),
): Map<unknown, number> {
  const { f, status, input, output } = columns;
  const names = columns.functions.map((name) => name.toLowerCase());
  const counts = new Map<unknown, number>();
  for (const index of operations) {
    const name = names[f[index]!]!;
    if (status[index] !== OK || !(name === 'cas' || name === 'txn' || returnsValue(name))) continue;
    const value = values.decode((name === 'cas' ? input : output)[index]!);
    for (const leaf of listLeaves(name === 'cas' && isPair(value) ? value[0] : value))
      counts.set(leaf, (counts.get(leaf) ?? 0) + 1);
  }
  const isQuery = names.map(returnsValue);
  for (let index = 0; index < f.length && counts.size > 0; index++) {
    const value = values.decode(input[index]!);
    if (Array.isArray(value))
      for (const leaf of listLeaves(names[f[index]!] === 'cas' ? value[1] : value))
        counts.delete(leaf);
    else if (!isQuery[f[index]!]!) counts.delete(value);
  }
  return counts;
}

/** Replaces values that no operation wrote with null. */
export function readAsNull(
  { columns, dialect, values }: History,
  missing: readonly unknown[],
): History {
  const replace = (value: unknown): unknown => {
    if (!Array.isArray(value)) return missing.includes(value) ? null : value;
    return value.map((part: unknown, at) => (at < 2 && isReadStep(value) ? part : replace(part)));
  };
  const codes = new Map<number, number>();
  const convert = (code: number): number =>
    getOrCreate(codes, code, () => values.intern(replace(values.decode(code))));
  const names = columns.functions.map((name) => name.toLowerCase());
  const output = columns.output.map((code, index) => {
    const name = names[columns.f[index]!]!;
    return name === 'txn' || returnsValue(name) || code === columns.input[index]
      ? convert(code)
      : code;
  });
  const undivided = columns.undivided?.map((one, index) =>
    output[index] === columns.output[index] ? one : undefined,
  );
  return new History({ ...columns, input: columns.input.map(convert), output, undivided }, dialect);
}
