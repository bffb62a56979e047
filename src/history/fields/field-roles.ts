import { isRecord, quoteShellArgument } from '../../util/index.ts';
import { canonicalJson } from '../canonical-json.ts';
import { COLUMNS, type Fields } from '../formats/timed-operation.ts';
import { HistoryError } from '../history-error.ts';
import { OUTCOME_CELLS } from './status.ts';

/** The part of an operation that a field holds. `ignore` declares the field irrelevant. */
export type FieldRole =
  | 'client'
  | 'op'
  | 'key'
  | 'value'
  | 'input'
  | 'output'
  | 'status'
  | 'error'
  | 'start'
  | 'end'
  | 'time'
  | 'ignore';

/** The role of each named field or column, such as `{ register: 'key', traceId: 'ignore' }`. */
export type FieldMapping = Readonly<Record<string, FieldRole>>;

/** Says how to read records that do not have the usual names. */
export interface HistoryMappings {
  /**
   * Gives fields or columns a role, or declares them irrelevant:
   * `{ register: 'key', 'http.code': 'status', traceId: 'ignore' }`.
   */
  readonly fields?: FieldMapping | undefined;
  /** Renames operations: `{ 'put-item': 'add' }`. */
  readonly operations?: Readonly<Record<string, string>> | undefined;
  /**
   * Gives the outcome that a status, an error's text or a result stands for:
   * `{ CONFLICT: 'fail', NoSuchKey: 'not-found' }`.
   */
  readonly statuses?:
    | Readonly<Record<string, 'ok' | 'fail' | 'info' | 'not-found' | 'mismatch'>>
    | undefined;
}

export const MAPPING_OPTIONS = ['fields', 'operations', 'statuses'] as const;

/** The names that have each role without a mapping. */
export const DEFAULT_NAMES: Readonly<Record<FieldRole, readonly string[]>> = {
  client: COLUMNS.client,
  op: COLUMNS.name.filter((name) => name !== 'type'),
  key: COLUMNS.key,
  value: COLUMNS.value,
  input: COLUMNS.argument,
  output: COLUMNS.result,
  status: COLUMNS.status,
  error: COLUMNS.error,
  start: COLUMNS.begin,
  end: COLUMNS.end,
  time: ['time'],
  ignore: [],
};

/** Returns the role that the formats define for a name, which is spelled in any way. */
export function findDefaultRole(spelled: string): FieldRole | undefined {
  const name = normalizeFieldName(spelled);
  return (Object.keys(DEFAULT_NAMES) as FieldRole[]).find((role) =>
    DEFAULT_NAMES[role].includes(name),
  );
}

/** @throws HistoryError if a mapping is invalid. */
export function validateMappings(
  mappings: Partial<Record<keyof HistoryMappings, unknown>>,
): asserts mappings is HistoryMappings {
  const { fields = {}, operations = {}, statuses = {} } = mappings;
  validateRoles(fields);
  const maps = (mapping: unknown, accepts: (value: unknown) => boolean): boolean =>
    isRecord(mapping) && Object.values(mapping).every(accepts);
  if (!maps(operations, (name) => typeof name === 'string' && name !== ''))
    throw new HistoryError(
      {},
      `--op (operations in the library) is ${canonicalJson(operations)}`,
      'a new name for each operation',
      'Write the recorded name first, as in --op put-item=add.',
    );
  if (!maps(statuses, (outcome) => Object.hasOwn(OUTCOME_CELLS, String(outcome))))
    throw new HistoryError(
      {},
      `--status (statuses in the library) is ${canonicalJson(statuses)}`,
      'ok, fail, info, not-found or mismatch for each value',
      'Write the recorded value first, as in --status CONFLICT=fail.',
    );
}

function validateRoles(mapping: unknown): void {
  const roles = Object.keys(DEFAULT_NAMES);
  if (!isRecord(mapping))
    throw new HistoryError(
      {},
      `the option fields is ${canonicalJson(mapping)}`,
      "an object such as { register: 'key' }",
      'Correct the value.',
    );
  for (const [name, role] of Object.entries(mapping))
    if (typeof role !== 'string' || !roles.includes(role))
      throw new HistoryError(
        {},
        `--field (fields in the library) maps ${JSON.stringify(name)} to ${canonicalJson(role)}`,
        `one of ${roles.join(', ')}`,
        "Write the field's name first, as in --field register=key.",
      );
}

/** Makes `trace_id`, `TraceID`, `Trace id` and `:trace-id` the same name. */
export function normalizeFieldName(name: string): string {
  return /^[a-z]+$/.test(name) ? name : name.toLowerCase().replaceAll(/^:|[\s_-]|\?$/g, '');
}

/** Normalizes the names of a record. Of two spellings of one name, the second stays distinct. */
export function normalizeFieldNames(record: Fields): Fields {
  const named: Record<string, unknown> = {};
  for (const name of Object.keys(record)) {
    const normal = normalizeFieldName(name);
    const isTaken =
      normal !== name && (Object.hasOwn(record, normal) || Object.hasOwn(named, normal));
    named[isTaken ? name : normal] = record[name];
  }
  return named;
}

/** Gives a normalized name as the file spells it. */
export type Spell = (name: string) => string;

export function spellAsIn(record: Fields): Spell {
  return (name) => Object.keys(record).find((key) => normalizeFieldName(key) === name) ?? name;
}

/** Formats the command-line option that gives a field a role. */
export function formatFieldOption(name: string, role: FieldRole): string {
  return `--field ${quoteShellArgument(`${name}=${role}`)}`;
}
