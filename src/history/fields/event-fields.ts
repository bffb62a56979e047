import { canonicalJson } from '../canonical-json.ts';
import { COLUMNS, EVENT_TYPE, type Fields } from '../formats/timed-operation.ts';
import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError, type SourcePlace } from '../history-error.ts';
import { holdsResult, requiresArgument, takesArgument } from '../interpret/divide-value.ts';
import { formatWord } from '../interpret/word-outcomes.ts';
import { findCasFields, readCasPair } from '../keyed-value.ts';
import type { FieldReader } from './field-reader.ts';
import { normalizeFieldNames, spellAsIn } from './field-roles.ts';
import { addStatus, isError, parseOutcome, STATUS_CHOICES, STATUS_FIX } from './status.ts';

/** The fields that the readers of events take as they are. */
const STANDARD: ReadonlySet<string> = new Set([
  ...['process', 'type', 'f', 'key', 'value', 'time', 'index'],
  ...['lane', 'after', 'gaps', 'final', 'final?', 'original-process'],
]);
const PASSED_ON: readonly string[] = [
  'type',
  'key',
  'time',
  'index',
  'lane',
  'after',
  'gaps',
  'final',
  'originalprocess',
];
const CLIENTS: readonly string[] = ['process', ...COLUMNS.client];
const NAMES: readonly string[] = ['f', 'op', 'operation', 'function'];

/** Returns the first of `names` that is not empty, or else null or undefined, and marks it as used. */
type Take = (names: readonly string[]) => unknown;

/**
 * Returns an event with the standard field names, and reports its other fields to `reader`.
 * @throws HistoryError if a mapped status is not recognized.
 */
export function readEventFields(
  record: Fields,
  reader: FieldReader,
  builder: HistoryBuilder,
  position: SourcePlace,
): Fields {
  if (!reader.hasMapping && isStandard(record)) return record;
  if (isNemesis(record['process'])) return record;
  const spell = spellAsIn(record);
  const fields = reader.map(normalizeFieldNames(record), spell, position);
  const used = [...PASSED_ON];
  const take: Take = (names) => {
    const present = names.filter((name) => fields[name] !== undefined);
    const name = present.find((one) => fields[one] !== null) ?? present[0];
    if (name !== undefined) used.push(name);
    return name === undefined ? undefined : fields[name];
  };
  const [process, named] = [take(CLIENTS), take(NAMES)];
  if (isNemesis(process)) return { process };
  const isNamed = typeof process === 'string' || typeof process === 'number';
  const f = toWord(named ?? (isNamed ? builder.openFunction(process) : undefined));
  let type = fields['type'];
  const status = reader.maps('status') ? take(['status']) : undefined;
  if (toWord(type) !== 'invoke' && (status ?? null) !== null) type = parseType(status, f, position);
  if (toWord(type) === 'ok' && reader.maps('error') && isError(fields['error'])) {
    type = 'info';
    reader.errorsWithoutStatus.add(formatWord(fields['error']));
  }
  const [isRequest, hasSucceeded] = [toWord(type) === 'invoke', toWord(type) === 'ok'];
  const error = isRequest || hasSucceeded ? fields['error'] : take(COLUMNS.error);
  if (type === 'fail' && (status ?? type) !== type) reader.noteFailure(fields, status, error);
  if (!isError(error)) used.push('error');
  const takeArgument = (): unknown => {
    const pair = f === 'cas' ? findCasFields(fields) : undefined;
    const argument = take(COLUMNS.argument);
    if (argument !== undefined || pair === undefined) return argument;
    used.push(...pair);
    return readCasPair(fields);
  };
  const value = isRequest
    ? selectArgument(take(COLUMNS.value), takeArgument, reader)
    : selectResult(f, take, takeArgument(), reader);
  // The `value` of an event is its data by definition.
  reader.noteEnvelopes(
    fields,
    used.filter((name) => name !== 'value'),
    spell,
  );
  reader.noteUnused(fields, used, spell);
  return {
    ...fields,
    'original-process': fields['originalprocess'],
    process,
    type,
    f: named,
    value,
    error: isRequest ? error : addStatus(error, status, f),
  };
}

function selectArgument(value: unknown, takeArgument: () => unknown, reader: FieldReader): unknown {
  return (value ?? null) === null || reader.maps('input') ? (takeArgument() ?? value) : value;
}

/** A completion may repeat the argument, which is its value if the history has no invocations. */
function selectResult(f: string, take: Take, argument: unknown, reader: FieldReader): unknown {
  const value = take(COLUMNS.value);
  if (reader.maps('output')) {
    const result = take(['output']);
    if (result !== undefined) return result;
    // The remaining value echoes the argument, which a counter would take for its count.
    if (takesArgument(f) && !requiresArgument(f)) return undefined;
  }
  if ((value ?? null) !== null) return value;
  const other = takesArgument(f) && !holdsResult(f, argument) ? argument : take(COLUMNS.result);
  return other === undefined ? value : other;
}

function parseType(status: unknown, f: string, position: SourcePlace): string {
  if (typeof status === 'string' && EVENT_TYPE.test(status)) return status;
  const outcome = parseOutcome(status, f);
  if (outcome !== undefined) return outcome;
  throw new HistoryError(
    position,
    `${canonicalJson(status)} is not a status`,
    STATUS_CHOICES,
    STATUS_FIX,
  );
}

function isStandard(record: Fields): boolean {
  const hasFailed = record['type'] === 'fail' || record['type'] === 'info';
  return Object.keys(record).every(
    (name) => STANDARD.has(name) || (name === 'error' && (hasFailed || record[name] === undefined)),
  );
}

const isNemesis = (process: unknown): boolean => toWord(process) === 'nemesis';

const toWord = (name: unknown): string =>
  typeof name === 'string' ? name.replace(/^:/, '').toLowerCase() : '';
